import {
  addNumerics,
  canonicalJson,
  isNumeric,
  isSameJson,
  numericsMatch,
  toNumeric,
  type Numeric,
} from '../../history/index.ts';
import { countLeading, isPair } from '../../util/index.ts';
import type { Call, Model } from './model.ts';
import { isFailedComparison, plainStoreDefinition } from './register.ts';

/**
 * The state of a string that is not a prefix of any result. No read can match it, whatever is
 * appended.
 */
const UNSEEN = { unseen: true };

/**
 * Converts a string to a number only if it is exactly a decimal. An appended value such as "81 " is
 * not.
 */
const toCount = (value: unknown): Numeric | undefined =>
  typeof value === 'string' && !/^-?\d+(?:\.\d+)?$/.test(value) ? undefined : toNumeric(value);

/**
 * Compares a read with the state. A numeric state matches any notation of the number, and a string
 * must match exactly.
 */
function isReadAs(state: unknown, output: unknown): boolean {
  const isSum = typeof state === 'number' || typeof state === 'bigint';
  const count = isSum ? toCount(output) : undefined;
  return isSum && count !== undefined ? numericsMatch(state, count) : isSameJson(state, output);
}

/** Returns the text that `append` extends: "" for null, and the JSON of any other non-string. */
export function toAppendBase(value: unknown): string {
  if (value === null || value === undefined) return '';
  return typeof value === 'string' ? value : canonicalJson(value);
}

const BLIND: readonly string[] = ['put', 'write', 'w', 'set', 'delete'];

/**
 * A key-value store with `get`, `put`, `cas`, `delete`, `append` (to a string) and `add` (to a
 * number). Each key is a separate object. A null value counts as "" for `append` and as 0 for
 * `add`. A history with neither operation is checked as registers, which is faster.
 */
export const appendStore: Model = {
  name: 'kv',
  functions: [...plainStoreDefinition.functions, 'append', 'add'],
  usesInitial: true,
  init: (initial) => initial,
  telling: (calls) => specializeAppendStore(appendStore, calls),
  isPure: (call) =>
    call.f === 'get' || call.f === 'read' || call.f === 'r' || call.outcome === 'refused',
  isTotal: (call) => call.f === 'append' || call.f === 'add' || BLIND.includes(call.f),
  isBlind: (call) => BLIND.includes(call.f),
  refuses: (call, error, dialect) => call.f === 'cas' && isFailedComparison(error, dialect),
  step(state, call) {
    switch (call.f) {
      case 'get':
      case 'read':
      case 'r':
        return call.output === undefined || isReadAs(state, call.output) ? state : undefined;
      case 'append':
        return `${toAppendBase(state)}${call.input as string}`;
      case 'add':
        return addNumerics(toCount(state) ?? 0, toNumeric(call.input)!);
      case 'delete':
        return null;
      case 'cas': {
        if (!isPair(call.input)) return undefined;
        const holds = isSameJson(state, call.input[0]);
        if (call.outcome === 'refused') return holds ? undefined : state;
        return holds ? call.input[1] : undefined;
      }
      default:
        return call.input;
    }
  },
  complaint(call: Call) {
    if (call.f === 'append' && typeof call.input !== 'string')
      return 'a string as the argument of append';
    if (call.f === 'add' && !isNumeric(call.input)) return 'a number as the argument of add';
    return plainStoreDefinition.complaint?.(call);
  },
};

/**
 * Registers that are read and written atomically by `txn` operations with
 * `[["r", key, value], ["w", key, value], ...]`.
 */
export const multiRegister: Model<Readonly<Record<string, unknown>>> = {
  name: 'multi-register',
  functions: ['txn'],
  usesInitial: true,
  partition: null,
  init: (initial) => initialRegisters(initial),
  isPure: (call) => (call.input as unknown[][]).every((micro) => micro[0] === 'r'),
  step(state, call) {
    let registers = state;
    const micros = (call.output ?? call.input) as [string, unknown, unknown][];
    for (const [f, key, value] of micros) {
      const name = String(key);
      const held = name in registers ? registers[name] : registers['*'];
      if (f === 'w') registers = { ...registers, [name]: value };
      else if (call.outcome === 'ok' && value !== undefined && !isSameJson(held, value))
        return undefined;
    }
    return registers;
  },
  complaint(call) {
    for (const value of [call.input, call.output ?? call.input])
      if (
        !Array.isArray(value) ||
        !value.every((micro) => Array.isArray(micro) && (micro[0] === 'r' || micro[0] === 'w'))
      )
        return 'a list of ["r", key, value] and ["w", key, value] as the argument of txn';
    return undefined;
  },
};

/**
 * Builds the initial state. The key `*` holds the default value. An object sets individual keys,
 * and any other value sets the default.
 */
function initialRegisters(initial: unknown): Readonly<Record<string, unknown>> {
  if (typeof initial === 'object' && initial !== null && !Array.isArray(initial))
    return { '*': null, ...initial };
  return { '*': initial };
}

/**
 * Specializes the append store for one object's calls. All strings that are not a prefix of an
 * observed string are merged into one state until they are overwritten. This is exact and removes
 * most states: ten concurrent appends can produce millions of strings, of which a read returns one.
 */
function specializeAppendStore(model: Model, calls: readonly Call[]): Model {
  const seen = new Set<string>();
  const note = (value: unknown): void => {
    if (typeof value === 'string') seen.add(value);
  };
  for (const call of calls) {
    note(call.output);
    // The expected value of a compare-and-set also distinguishes states, whether or not it matched.
    if (call.f === 'cas' && Array.isArray(call.input)) note(call.input[0]);
  }
  const texts = [...seen].sort((a, b) => (a < b ? -1 : 1));
  const hasAdd = calls.some(({ f }) => f === 'add');
  const merge = (state: unknown): unknown => {
    if (typeof state !== 'string' || state === '') return state;
    // An `add` can observe digits that no read returned.
    if (hasAdd && /^[-\d.]+$/.test(state)) return state;
    const count = countLeading(texts, (text) => text < state);
    return texts[count]?.startsWith(state) === true ? state : UNSEEN;
  };
  return {
    ...model,
    init: (initial) => merge(model.init(initial)),
    identity: (state) => (state === UNSEEN ? 'unseen' : canonicalJson(state)),
    step(state, call) {
      if (state === UNSEEN && call.f === 'append') return UNSEEN;
      const after = model.step(state, call);
      return after === state || after === undefined ? after : merge(after);
    },
  };
}
