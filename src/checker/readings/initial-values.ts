// A recording may begin when the system already has data. This file finds the state that each key
// must then have started with, from the first result that shows it.

import {
  addNumerics,
  canonicalJson,
  FAIL,
  History,
  NameTable,
  negate,
  NULL_VALUE,
  OK,
  sumNumerics,
  toNumeric,
  type Numeric,
} from '../../history/index.ts';
import { addToGroup, isPair } from '../../util/index.ts';
import { READS } from '../recognition/independent-keys.ts';
import { findAccesses, OVERWRITES } from './accesses.ts';
import { inferCounterStarts, isCounter } from './counter-starts.ts';
import type { InferredStart } from './reading.ts';

/**
 * The checkers have one initial value for all keys. If the keys differ, this replaces the initial
 * value of each wherever it occurs, which changes no verdict.
 */
const INITIAL = '(initial value)';

const INITIAL_NOTE = `The keys started with different values. "${INITIAL}" stands for the first that each returned.`;

const OBJECT_OPERATIONS: readonly string[] = [
  ...['add', 'increment', 'inc', 'decrement', 'dec', 'insert', 'remove', 'contains', 'broadcast'],
  ...['append', 'length', 'enqueue', 'dequeue', 'peek', 'drain', 'push', 'pop'],
];

/** A read or write of a register, in a single operation or a transaction. */
interface Access {
  readonly index: number;
  readonly isRead: boolean;
  readonly value: unknown;
}

/**
 * Returns undefined if no result shows another initial state than the default one.
 * @param history As `readValues` returns it.
 * @param isAsked Whether the user said that the state is unknown. Otherwise a value is not taken
 *   for initial if a failed write or a miscounted update explains it as well.
 */
export function inferInitialValues(history: History, isAsked: boolean): InferredStart | undefined {
  const { functions } = history.columns;
  const isRegister = (f: string): boolean => [...READS, ...OVERWRITES, 'cas', 'delete'].includes(f);
  const isTransactional = functions.includes('txn');
  if (isTransactional || functions.every(isRegister))
    return inferRegisters(history, isTransactional, isAsked);
  if (isCounter(history)) return inferCounterStarts(history, isAsked);
  return functions.every((f) => isRegister(f) || OBJECT_OPERATIONS.includes(f))
    ? inferObjects(history, isAsked)
    : undefined;
}

function inferRegisters(
  history: History,
  isTransactional: boolean,
  isAsked: boolean,
): InferredStart | undefined {
  const accesses = isTransactional ? listSteps(history) : listRegisterAccesses(history);
  if (accesses === undefined) return undefined;
  const standard = canonicalJson(history.dialect.initial ?? null);
  const starts = new Map<string, unknown>();
  const witnesses = new Set<number>();
  let initial: unknown;
  for (const [key, own] of accesses) {
    const read = findInitialRead(history, own, isAsked);
    if (read === undefined) continue;
    const start = canonicalJson(read.value);
    starts.set(key, read.value);
    if (start === standard) continue;
    initial = read.value;
    for (const { index, isRead, value } of own)
      if (isRead && canonicalJson(value) === start) witnesses.add(index);
  }
  if (witnesses.size === 0) return undefined;
  const agree = (keys: readonly string[]): boolean =>
    new Set(keys.map((key) => canonicalJson(starts.get(key)))).size === 1;
  if (agree([...starts.keys()])) return { history: history.withDialect({ initial }), witnesses };
  const replaced = replaceStarts(history, starts, isTransactional, INITIAL);
  const restore = (keys: readonly number[]): History | undefined => {
    const own = keys.map(String).filter((key) => starts.has(key));
    return agree(own) ? replaceStarts(history, starts, false, starts.get(own[0]!)) : undefined;
  };
  const { columns, dialect } = replaced;
  return {
    history: isTransactional
      ? new History({ ...columns, initialValues: starts }, dialect)
      : replaced,
    witnesses,
    ...(!isTransactional && { restore }),
    explain: ({ explanation }) => (explanation.includes(INITIAL) ? INITIAL_NOTE : undefined),
  };
}

/** Finds the first read that no write explains, or else one that may precede all writes. */
function findInitialRead(
  { columns, dialect }: History,
  accesses: readonly Access[],
  isAsked: boolean,
): Access | undefined {
  const { invoke, complete, status } = columns;
  const writtenFrom = new Map<unknown, number>();
  const identify = (value: unknown): unknown =>
    typeof value === 'number' ? value : canonicalJson(value);
  let firstWrite = Infinity;
  for (const { index, isRead, value } of accesses) {
    if (isRead || (isAsked && status[index] === FAIL)) continue;
    if (!writtenFrom.has(identify(value))) writtenFrom.set(identify(value), invoke[index]!);
    if (status[index] === OK) firstWrite = Math.min(firstWrite, complete[index]!);
  }
  const reads = accesses.filter(
    ({ isRead, value }) => isRead && (value !== null || dialect.nilRead === 'value'),
  );
  return (
    reads.find(
      ({ index, value }) => (writtenFrom.get(identify(value)) ?? Infinity) > complete[index]!,
    ) ?? (isAsked ? reads.find(({ index }) => invoke[index]! < firstWrite) : undefined)
  );
}

function listRegisterAccesses(history: History): Map<string, Access[]> {
  const { columns, values } = history;
  const { listStored, listObserved } = findAccesses(history);
  const byKey = new Map<number, Access[]>();
  for (let index = 0; index < history.length; index++)
    for (const isRead of [true, false])
      for (const code of isRead ? listObserved(index) : listStored(index))
        addToGroup(byKey, columns.key[index]!, {
          index,
          isRead,
          value: values.decode(code) ?? null,
        });
  return new Map([...byKey].map(([key, accesses]) => [String(key), accesses]));
}

/** Returns undefined unless all steps are reads and writes of registers. */
function listSteps({ columns, values, length }: History): Map<string, Access[]> | undefined {
  const byKey = new Map<string, Access[]>();
  for (let index = 0; index < length; index++) {
    const isOk = columns.status[index] === OK;
    const steps =
      (isOk ? values.decode(columns.output[index]!) : undefined) ??
      values.decode(columns.input[index]!);
    if (!Array.isArray(steps)) return undefined;
    for (const step of steps as unknown[]) {
      if (!Array.isArray(step) || (step[0] !== 'r' && step[0] !== 'w')) return undefined;
      const [f, key, value = null] = step as unknown[];
      if (isOk || f === 'w')
        addToGroup(byKey, canonicalJson(key), { index, isRead: f === 'r', value });
    }
  }
  return byKey;
}

/** Swaps the initial value of each key with `initial`. */
function replaceStarts(
  { columns, values, dialect }: History,
  starts: ReadonlyMap<string, unknown>,
  isTransactional: boolean,
  initial: unknown,
): History {
  const shared = canonicalJson(initial);
  const texts = new Map([...starts].map(([key, start]) => [key, canonicalJson(start)]));
  const replace = (key: string, value: unknown): unknown => {
    if (value === undefined || !starts.has(key)) return value;
    const text = canonicalJson(value);
    return text === texts.get(key) ? initial : text === shared ? starts.get(key) : value;
  };
  // A delete stores null, which may now have another name.
  const functions = new NameTable(columns.functions);
  const f = columns.f.map((code, index) =>
    columns.functions[code] === 'delete' && replace(String(columns.key[index]), null) !== null
      ? functions.index('put')
      : code,
  );
  const convert = (code: number, index: number, isResult: boolean): number => {
    const [name, key] = [columns.functions[columns.f[index]!]!, String(columns.key[index])];
    if (name === 'delete' && f[index] === columns.f[index]) return code;
    const value = name === 'delete' ? null : values.decode(code);
    if (isTransactional && Array.isArray(value))
      return values.intern(
        (value as unknown[][]).map(([step, object, one = null]) => [
          step,
          object,
          step === 'w' || isResult ? replace(canonicalJson(object), one) : one,
        ]),
      );
    if (name === 'cas')
      return isPair(value) ? values.intern(value.map((one) => replace(key, one))) : code;
    return READS.includes(name) && !isResult ? code : values.intern(replace(key, value));
  };
  const input = columns.input.map((code, index) => convert(code, index, false));
  const output = columns.output.map((code, index) => convert(code, index, true));
  return new History(
    { ...columns, functions: functions.names, f, input, output },
    { ...dialect, initial },
  );
}

/** Handles sets, queues, logs, and stores with `add` or `append`. */
function inferObjects(history: History, isAsked: boolean): InferredStart | undefined {
  const { columns } = history;
  const byKey = new Map<number, number[]>();
  columns.key.forEach((key, index) => {
    addToGroup(byKey, key, index);
  });
  const starts = new Map<number, unknown>();
  const witnesses = new Set<number>();
  for (const [key, operations] of byKey) {
    const found =
      findLeftovers(history, operations) ?? findFirstState(history, operations, isAsked);
    if (found?.isUncertain === true)
      return { history: undefined, witnesses: new Set(found.shownBy) };
    const isEmpty = ['null', '0', '""', '[]'].includes(canonicalJson(found?.state ?? null));
    starts.set(key, isEmpty ? undefined : found!.state);
    if (!isEmpty) for (const index of found!.shownBy) witnesses.add(index);
  }
  if (witnesses.size === 0) return undefined;
  const states = [...starts.values()];
  if (new Set(states.map((state) => canonicalJson(state ?? null))).size === 1)
    return { history: history.withDialect({ initial: states[0] }), witnesses };
  return { history: undefined, witnesses };
}

interface State {
  readonly state: unknown;
  readonly shownBy: readonly number[];
  /** Set if updates overlap the read, so that several states are possible. */
  readonly isUncertain?: true;
}

/** Finds the elements of a collection that no operation inserted, in the order of their discovery. */
function findLeftovers(history: History, operations: readonly number[]): State | undefined {
  const { listStored, listObserved } = findAccesses(history);
  const inserted = new Set([NULL_VALUE, ...operations.flatMap(listStored)]);
  const listOwn = (index: number): number[] =>
    listObserved(index).filter((code) => !inserted.has(code));
  const shownBy = operations.filter((index) => listOwn(index).length > 0);
  if (shownBy.length === 0) return undefined;
  const elements = [...new Set(shownBy.flatMap(listOwn))].map((code) =>
    history.values.decode(code),
  );
  return {
    state: history.columns.functions.includes('pop') ? elements.toReversed() : elements,
    shownBy,
  };
}

/** Finds the state from the first read, if no update precedes it, or on request only acknowledged adds. */
function findFirstState(
  history: History,
  operations: readonly number[],
  isAsked: boolean,
): State | undefined {
  const { functions, f, status, invoke, complete, input, output } = history.columns;
  const isRead = (index: number): boolean => READS.includes(functions[f[index]!]!);
  const read = operations.find((index) => isRead(index) && status[index] === OK);
  if (read === undefined) return undefined;
  const earlier = operations.filter(
    (index) =>
      !isRead(index) && (!isAsked || status[index] !== FAIL) && invoke[index]! < complete[read]!,
  );
  const state = history.values.decode(output[read]!);
  if (earlier.length === 0) return { state, shownBy: [read] };
  const count = toNumeric(state);
  if (!isAsked || count === undefined) return undefined;
  const toChange = (index: number): Numeric => {
    const amount = toNumeric(history.values.decode(input[index]!)) ?? 1;
    return functions[f[index]!]!.startsWith('dec') ? negate(amount) : amount;
  };
  const isKnown = earlier.every((index) => complete[index]! < invoke[read]!);
  if (!isKnown) return { state: count, shownBy: [read], isUncertain: true };
  return { state: addNumerics(count, negate(sumNumerics(earlier.map(toChange)))), shownBy: [read] };
}
