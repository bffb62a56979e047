import {
  addNumerics,
  canonicalJson,
  isNumeric,
  isSameJson,
  negate,
  numericsMatch,
  toNumeric,
  type Numeric,
} from '../../history/index.ts';
import type { Call, Model } from './model.ts';

const sortedTexts = (values: readonly unknown[]): string[] =>
  values.map(canonicalJson).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));

/**
 * Returns the counter value that an update reported. An update that echoes its argument, as in
 * Jepsen, reports none.
 */
const getReportedCount = ({ input, output }: Call): Numeric | undefined =>
  toNumeric(output) === toNumeric(input) ? undefined : toNumeric(output);

/**
 * A counter that starts at 0, with `add`, `increment`, `decrement` (the amount defaults to 1) and
 * `read`. If an update returns a number, that is the counter's new value.
 */
export const counter: Model<Numeric> = {
  name: 'counter',
  functions: ['add', 'increment', 'inc', 'decrement', 'dec', 'read', 'get'],
  usesInitial: true,
  init: (initial) => toNumeric(initial) ?? 0,
  identity: String,
  isPure: (call) => call.f === 'read' || call.f === 'get',
  commutes: (call) => call.f !== 'read' && call.f !== 'get' && getReportedCount(call) === undefined,
  step(state, call) {
    if (call.f === 'read' || call.f === 'get') {
      const count = call.output === undefined ? state : toNumeric(call.output);
      return count !== undefined && numericsMatch(count, state) ? state : undefined;
    }
    const by = toNumeric(call.input) ?? 1;
    const after = addNumerics(state, call.f === 'decrement' || call.f === 'dec' ? negate(by) : by);
    return numericsMatch(getReportedCount(call) ?? after, after) ? after : undefined;
  },
  complaint(call) {
    if (call.f === 'read' || call.f === 'get')
      return call.output === undefined || isNumeric(call.output) || call.outcome !== 'ok'
        ? undefined
        : 'a number as the result of a counter read';
    return isNumeric(call.input ?? 1)
      ? undefined
      : `a number as the argument of ${call.f}, or no argument for 1`;
  },
};

/** A counter whose updates never echo their argument, so that every result is a count. */
export const reportingCounter: Model<Numeric> = {
  ...counter,
  commutes: (call) => counter.commutes!(call) && !isNumeric(call.output),
  step(state, call) {
    const after = counter.step(state, call);
    return after !== undefined && numericsMatch(toNumeric(call.output) ?? after, after)
      ? after
      : undefined;
  },
};

/**
 * A set that starts empty, with `add`, `remove`, `contains` (returns a boolean) and `read` (returns
 * all elements in any order).
 */
export const set: Model<readonly string[]> = {
  name: 'set',
  functions: ['add', 'insert', 'remove', 'delete', 'contains', 'read', 'get'],
  init: () => [],
  identity: (state) => state.join(),
  isPure: (call) => call.f === 'contains' || call.f === 'read' || call.f === 'get',
  observes: (call) => typeof call.output === 'boolean' || Array.isArray(call.output),
  step(state, call) {
    if (call.f === 'read' || call.f === 'get') {
      if (call.output === undefined) return state;
      const seen = [...new Set(sortedTexts((call.output ?? []) as unknown[]))];
      return seen.length === state.length && seen.every((text, i) => text === state[i])
        ? state
        : undefined;
    }
    const element = canonicalJson(
      call.f === 'contains' && Array.isArray(call.input) ? call.input[0] : call.input,
    );
    const has = state.includes(element);
    if (call.f === 'contains')
      return call.output === undefined || call.output === has ? state : undefined;
    const adds = call.f === 'add' || call.f === 'insert';
    // A boolean result indicates whether the operation changed the set.
    if (typeof call.output === 'boolean' && call.output !== (adds ? !has : has)) return undefined;
    if (adds === has) return state;
    if (!adds) return state.filter((text) => text !== element);
    return [...state, element].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  },
  complaint(call) {
    if (call.f === 'contains' && call.output !== undefined && typeof call.output !== 'boolean')
      return 'true or false as the result of contains';
    return (call.f === 'read' || call.f === 'get') &&
      call.output !== undefined &&
      call.output !== null &&
      !Array.isArray(call.output)
      ? 'a list of elements as the result of a set read'
      : undefined;
  },
};

/** A set that is never read as a whole, so each element can be checked as a separate object. */
export const setByElement: Model<readonly string[]> = {
  ...set,
  partition: (call) => [call.key ?? null, Array.isArray(call.input) ? call.input : [call.input]],
};

const PUTS: readonly string[] = ['enqueue', 'push', 'add'];
const isPut = (f: string): boolean => PUTS.includes(f);

/**
 * Creates a queue or stack model. A take returns the element, or null if the container is empty. An
 * undefined result matches anything.
 */
function createContainerModel(
  name: string,
  puts: string[],
  takes: string[],
  takeFrom: 'head' | 'tail',
): Model<readonly unknown[]> {
  return {
    name,
    functions: [...puts, ...takes, 'peek'],
    init: () => [],
    isPure: (call) => call.f === 'peek' || (!isPut(call.f) && call.output === null),
    observes: (call) => !isPut(call.f),
    step(state, call) {
      if (isPut(call.f)) return [...state, call.input];
      if (state.length === 0)
        return call.output === undefined || call.output === null ? state : undefined;
      const next = takeFrom === 'head' ? state[0] : state.at(-1);
      if (call.output !== undefined && !isSameJson(next, call.output)) return undefined;
      if (call.f === 'peek') return state;
      return takeFrom === 'head' ? state.slice(1) : state.slice(0, -1);
    },
    complaint(call) {
      if (isPut(call.f) && (call.input === null || call.input === undefined))
        return `a non-null argument for ${call.f} (null means "empty")`;
      if (!isPut(call.f) && call.outcome === 'ok' && call.output === undefined)
        return `the removed element as the result of ${call.f}, or null if there was none`;
      return undefined;
    },
  };
}

/** A FIFO queue with `enqueue`, `dequeue` (returns null when empty) and `peek`. */
export const queue = createContainerModel('queue', ['enqueue', 'add'], ['dequeue', 'poll'], 'head');
/** A LIFO stack with `push`, `pop` (returns null when empty) and `peek`. */
export const stack = createContainerModel('stack', ['push'], ['pop'], 'tail');
