import { canonicalJson, FAIL, type History } from '../../history/index.ts';
import { getOrCreate } from '../../util/index.ts';
import type { Call } from '../models/model.ts';
import type { Specification } from '../models/specification.ts';

/** The behaviour of a model for one operation. Each is true if some call showed it. */
export interface OperationTraits {
  changesState: boolean;
  /** Some result is impossible. */
  checksResult: boolean;
  canReturnNull: boolean;
  /** A missing result means the value `undefined`, and not an unknown one. */
  checksMissingResult: boolean;
  /** The argument changes the effect, or the possible results. */
  takesArgument: boolean;
  /** The argument has no default. */
  needsArgument: boolean;
}

const MAX_CALLS_PER_OPERATION = 200;
const WRONG_RESULT = 'a wrong result';

/** Whether the operation exists only for its result. */
export const isQuery = (traits: OperationTraits): boolean =>
  traits.checksResult && !traits.changesState;

/**
 * Finds out how a user's model treats each operation, because the name says nothing. It applies the
 * calls in the order of their invocation, and tries other arguments and results on the way.
 */
export function probeModel(model: Specification, history: History): Map<string, OperationTraits> {
  const { functions, f, status } = history.columns;
  const found = new Map(functions.map((name) => [name, createTraits()]));
  const left = functions.map(() => 0);
  for (const code of f) left[code] = Math.min(left[code]! + 1, MAX_CALLS_PER_OPERATION);
  const initial = model.init(history.dialect.initial ?? null);
  const objects = new Map<string, { state: unknown }>();
  for (let index = 0; left.some((count) => count > 0); index++) {
    const { f: name, process, key, input, output } = history.operation(index);
    const call: Call = { f: name, process, key, input, output, outcome: 'ok' };
    const id = model.partition === null ? '' : canonicalJson(key ?? null);
    const object = getOrCreate(objects, id, () => ({ state: initial }));
    if (left[f[index]!]!-- > 0)
      for (const state of [object.state, initial]) probeCall(model, state, call, found.get(name)!);
    if (status[index] === FAIL) continue;
    const after = [call, withoutResult(call)].map((one) => model.tryStep(object.state, one));
    object.state = after.find((state) => state !== undefined) ?? object.state;
  }
  return found;
}

function probeCall(model: Specification, state: unknown, call: Call, to: OperationTraits): void {
  const step = (one: Call): string | undefined => model.tryIdentity(model.tryStep(state, one));
  const unknown = withoutResult(call);
  const after = step(unknown) ?? step(call);
  const isUsable = (input: unknown): boolean =>
    isDefined(model.tryStep(state, { ...unknown, input }));
  to.canReturnNull ||= step({ ...call, output: null }) !== undefined;
  if (call.input !== undefined) {
    to.takesArgument ||= [unknown, { ...call, output: true }].some(
      (one) => step(one) !== step({ ...one, input: undefined }),
    );
    to.needsArgument ||= isUsable(call.input) && !isUsable(undefined);
  }
  if (after === undefined) return;
  to.changesState ||= after !== model.tryIdentity(state);
  to.checksResult ||= step({ ...call, output: WRONG_RESULT }) === undefined;
  to.checksMissingResult ||= step({ ...call, output: undefined }) === undefined;
}

function createTraits(): OperationTraits {
  return {
    changesState: false,
    checksResult: false,
    canReturnNull: false,
    checksMissingResult: false,
    takesArgument: false,
    needsArgument: false,
  };
}

function withoutResult(call: Call): Call {
  return { ...call, output: undefined, outcome: 'unknown' };
}

/** Whether no part of a state is `undefined` or NaN. */
function isDefined(state: unknown): boolean {
  if (typeof state !== 'object' || state === null)
    return state !== undefined && !Number.isNaN(state);
  return Object.values(state).every(isDefined);
}
