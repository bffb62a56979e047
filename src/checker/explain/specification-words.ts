import type { Operation } from '../../history/history.ts';
import { anomaly, because, fact, type Anomaly, type Fact } from '../verdict/fact.ts';
import type { Call } from '../models/model.ts';
import type { Specification } from '../models/specification.ts';
import type { FoundStates } from './found-states.ts';
import { clientName } from './operation-text.ts';

const MOST_STATES = 3;

/**
 * Describes a violation of a user-defined specification: the operation whose result is impossible,
 * using the specification's `describeCall` and `describeState`.
 */
export function specificationAnomaly(
  core: readonly Operation[],
  specification: Specification,
  found: FoundStates | undefined,
): Anomaly {
  const wrong = core.find(({ index }) => index === found?.operation);
  if (found !== undefined && wrong !== undefined) {
    const subject = specification.subjectText(clientName(wrong), found.call);
    return anomaly(
      `impossible ${wrong.f}`,
      found.states.length > MOST_STATES
        ? fact`${subject}, but none of the ${found.states.length} possible states allows that result.`
        : fact`${subject}, but the state can only have been ${statesText(specification, found)}.`,
    );
  }
  const [only] = core;
  return core.length === 1 && only !== undefined
    ? anomaly(
        `impossible ${only.f}`,
        fact`${specification.subjectText(clientName(only), callOf(only))}, but no order of the other operations allows that result.`,
      )
    : {
        kind: 'no valid order',
        ...fact`No order of these ${core.length} operations explains all their results.`,
      };
}

export function foundReason(specification: Specification, found: FoundStates): Fact {
  const { operation, states } = found;
  const shown = statesText(specification, found);
  return because(
    'could only find',
    states.length > MOST_STATES
      ? fact`In every order that fits the other results, #${operation} runs in one of ${states.length} states, such as ${shown}. The model ${specification.name} allows its result in none of them.`
      : fact`In every order that fits the other results, the state before #${operation} is ${shown}, in which the model ${specification.name} does not allow its result.`,
  );
}

function statesText(specification: Specification, { states }: FoundStates): string {
  return states
    .slice(0, MOST_STATES)
    .map((state) => specification.stateText(state))
    .join(' or ');
}

function callOf({ f, process, key, input, output, status }: Operation): Call {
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
