import type { Operation } from '../../history/history.ts';
import { anomaly, because, fact, type Anomaly, type Fact } from '../verdict/fact.ts';
import type { Call } from '../models/model.ts';
import type { Specification } from '../models/specification.ts';
import type { FoundStates } from './found-states.ts';
import { clientName } from './operation-text.ts';

const MOST_STATES = 3;

/** What went wrong in a data type that only its specification knows: the answer that fits nowhere, in the specification's words. */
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
        ? fact`${subject}, which none of the ${found.states.length} states that it can have found allows.`
        : fact`${subject}, but it can only have found ${statesText(specification, found)}.`,
    );
  }
  const [only] = core;
  return core.length === 1 && only !== undefined
    ? anomaly(
        `impossible ${only.f}`,
        fact`${specification.subjectText(clientName(only), callOf(only))}, which no order of the other operations allows.`,
      )
    : {
        kind: 'no valid order',
        ...fact`No order of these ${core.length} operations explains all their answers.`,
      };
}

export function foundReason(specification: Specification, found: FoundStates): Fact {
  const { operation, states } = found;
  const shown = statesText(specification, found);
  return because(
    'could only find',
    states.length > MOST_STATES
      ? fact`In every order that fits the other answers, #${operation} finds one of ${states.length} states, such as ${shown}; ${specification.name} allows its answer in none of them.`
      : fact`In every order that fits the other answers, #${operation} finds ${shown}, where ${specification.name} does not allow its answer.`,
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
