import { inline } from '../../util/index.ts';
import type { Operation } from '../../history/index.ts';
import { anomaly, because, fact, phrase, type Anomaly, type Fact } from '../verdict/fact.ts';
import type { Call } from '../models/model.ts';
import type { Specification } from '../models/specification.ts';
import type { PossibleStates } from './possible-states.ts';
import { formatClient } from './operation-text.ts';

const MAX_STATES = 3;

/**
 * Describes a violation of a user-defined specification: the operation whose result is impossible,
 * using the specification's `describeCall` and `describeState`.
 */
export function describeSpecificationViolation(
  core: readonly Operation[],
  specification: Specification,
  found: PossibleStates | undefined,
): Anomaly {
  const wrong = core.find(({ index }) => index === found?.operation);
  if (found !== undefined && wrong !== undefined) {
    const subject = specification.formatClientCall(formatClient(wrong), found.call);
    return anomaly(
      `impossible ${wrong.f}`,
      found.states.length > MAX_STATES
        ? fact`${subject}, but none of the ${found.states.length} possible states allows that result.`
        : fact`${subject}, but the state can only have been ${formatStates(specification, found)}.`,
    );
  }
  const [only] = core;
  return core.length === 1 && only !== undefined
    ? anomaly(
        `impossible ${only.f}`,
        fact`${specification.formatClientCall(formatClient(only), toCall(only))}, but no order of the other operations allows that result.`,
      )
    : {
        kind: 'no valid order',
        ...fact`No order of these operations explains all their results.`,
      };
}

export function describePossibleStates(specification: Specification, found: PossibleStates): Fact {
  const { operation, states } = found;
  const shown = formatStates(specification, found);
  return because(
    'could only find',
    states.length > MAX_STATES
      ? fact`In every order that fits the other results, #${operation} runs in one of ${states.length} states, such as ${shown}. The model ${specification.name} allows its result in none of them.`
      : fact`In every order that fits the other results, the state before #${operation} is ${shown}, in which the model ${specification.name} does not allow its result.`,
  );
}

function formatStates(specification: Specification, { states }: PossibleStates): Fact {
  return states
    .slice(0, MAX_STATES)
    .map((state) => phrase(specification.formatState(state)))
    .reduce((a, b) => inline(fact`${a} or ${b}`));
}

function toCall({ f, process, key, input, output, status }: Operation): Call {
  const isOk = status === 'ok';
  return {
    f,
    process,
    key,
    input,
    output: isOk ? output : undefined,
    outcome: isOk ? 'ok' : 'unknown',
  };
}
