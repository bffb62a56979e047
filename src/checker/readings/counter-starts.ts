// Finds the count that each counter started with. A read shows it only up to the updates that
// overlap the read, so the other reads, and then the checker, choose among the candidates.

import {
  addNumerics,
  compareNumerics,
  FAIL,
  History,
  negate,
  NULL_VALUE,
  numericsMatch,
  OK,
  sumNumerics,
  toNumeric,
  type Numeric,
} from '../../history/index.ts';
import { addToGroup } from '../../util/index.ts';
import { checkModel } from '../check-model.ts';
import { counter } from '../models/containers.ts';
import { READS } from '../recognition/independent-keys.ts';
import { listEvents } from './accesses.ts';
import type { InferredStart } from './reading.ts';

const SHIFT_STEP = 1000;
const MAX_CANDIDATES = 4096;
/** Limits the checks of candidates, each of which counts as the length of the history. */
const MAX_CHECKED_OPERATIONS = 2_000_000;

/** An operation that returned a count. With the start `s`, `least <= s <= most`. */
interface Observation {
  readonly index: number;
  readonly count: Numeric;
  readonly least: Numeric;
  readonly most: Numeric;
}

/** The increases and the decreases of some updates. */
interface Totals {
  readonly up: Numeric;
  readonly down: Numeric;
}

export function isCounter({ columns, values }: History): boolean {
  const isCount = (code: number): boolean => {
    const value = values.decode(code) ?? 0;
    return toNumeric(value) !== undefined;
  };
  return (
    columns.functions.every((f) => counter.functions.includes(f)) &&
    columns.input.every(isCount) &&
    columns.output.every((code, index) => !isRead({ columns }, index) || isCount(code))
  );
}

/** See `inferInitialValues`. */
export function inferCounterStarts(history: History, isAsked: boolean): InferredStart | undefined {
  const { columns } = history;
  const events = new Map<number, number[]>();
  for (const event of listEvents(history)) addToGroup(events, columns.key[event >> 1]!, event);
  const updates = new Map<number, number[]>();
  columns.key.forEach((key, index) => {
    if (!isRead(history, index)) addToGroup(updates, key, index);
  });
  const counters = [...events]
    .map(([key, own]) => ({ key, seen: observe(history, own), updates: updates.get(key) ?? [] }))
    .filter(({ seen }) => seen.length > 0);
  if (!isAsked && counters.every((one) => mayStartAtZero(history, one.seen[0]!, one.updates)))
    return undefined;
  const witnesses = new Set(counters.flatMap(({ seen }) => seen.map(({ index }) => index)));
  const budget = { operations: MAX_CHECKED_OPERATIONS };
  const starts = new Map<number, Numeric>();
  for (const { key, seen, updates: own } of counters) {
    const candidates = listCandidates(history, seen, own);
    const start = candidates && chooseStart(history, key, candidates, budget);
    if (start === undefined) return { history: undefined, witnesses, isCounter: true };
    starts.set(key, start);
  }
  const [initial = 0, ...others] = distinct([...starts.values()]);
  if (others.length === 0)
    return compareNumerics(initial, 0) === 0
      ? undefined
      : { history: history.withDialect({ initial }), witnesses, isCounter: true };
  return { ...alignStarts(history, starts), witnesses, isCounter: true };
}

/** The checkers have one initial value for all keys, so this shifts the counts of each key to it. */
function alignStarts(
  history: History,
  starts: ReadonlyMap<number, Numeric>,
): Pick<InferredStart, 'history' | 'explain' | 'restore'> {
  const restore = (keys: readonly number[]): History | undefined => {
    const own = distinct(keys.flatMap((key) => starts.get(key) ?? []));
    return own.length === 1 ? shiftCounts(history, starts, own[0]!) : undefined;
  };
  for (let initial = 0; ; initial += SHIFT_STEP) {
    const shifted = shiftCounts(history, starts, initial);
    const note = `The counters started with different values. Counts are shown as if each had started at ${initial}.`;
    if (shifted !== undefined) return { history: shifted, restore, explain: () => note };
  }
}

/** Returns undefined if a count would equal the argument of its update, and so pass as an echo. */
function shiftCounts(
  history: History,
  starts: ReadonlyMap<number, Numeric>,
  initial: Numeric,
): History | undefined {
  const { columns, dialect, values } = history;
  const output = columns.output.map((code, index) => {
    const [count, start] = [getCount(history, index), starts.get(columns.key[index]!)];
    return count === undefined || start === undefined
      ? code
      : values.intern(addNumerics(subtract(count, start), initial));
  });
  const becomesEcho = (code: number, index: number): boolean =>
    code !== columns.output[index] && code === columns.input[index] && !isRead(history, index);
  return output.some(becomesEcho)
    ? undefined
    : new History({ ...columns, output }, { ...dialect, initial });
}

const subtract = (a: Numeric, b: Numeric): Numeric => addNumerics(a, negate(b));

const isAtMost = (a: Numeric, b: Numeric): boolean =>
  compareNumerics(a, b) <= 0 || numericsMatch(a, b);

const distinct = (numbers: readonly Numeric[]): Numeric[] => [
  ...new Map(numbers.map((number) => [String(number), number])).values(),
];

function isRead({ columns: { functions, f } }: Pick<History, 'columns'>, index: number): boolean {
  return READS.includes(functions[f[index]!]!);
}

function getChange({ columns: { functions, f, input }, values }: History, index: number): Numeric {
  const amount = toNumeric(values.decode(input[index]!)) ?? 1;
  return functions[f[index]!]!.startsWith('dec') ? negate(amount) : amount;
}

/** An update that echoes its argument reports no count. */
function getCount(history: History, index: number): Numeric | undefined {
  const { status, input, output } = history.columns;
  if (status[index] !== OK) return undefined;
  const result = history.values.decode(output[index]!);
  if (!isRead(history, index))
    return output[index] === input[index] ? undefined : toNumeric(result);
  return result === null && history.dialect.nilRead === 'value' ? 0 : toNumeric(result);
}

/** @param events Those of one counter, as `listEvents` returns them. */
function observe(history: History, events: readonly number[]): Observation[] {
  const add = ({ up, down }: Totals, change: Numeric): Totals =>
    compareNumerics(change, 0) > 0
      ? { up: addNumerics(up, change), down }
      : { up, down: addNumerics(down, change) };
  let invoked: Totals = { up: 0, down: 0 };
  let completed = invoked;
  const completedBefore = new Map<number, Totals>();
  const seen: Observation[] = [];
  for (const event of events) {
    const index = event >> 1;
    const change = isRead(history, index) ? 0 : getChange(history, index);
    if ((event & 1) === 0) {
      invoked = add(invoked, change);
      completedBefore.set(index, completed);
      continue;
    }
    if (history.columns.status[index] === OK) completed = add(completed, change);
    const [count, before] = [getCount(history, index), completedBefore.get(index)!];
    if (count === undefined) continue;
    const least = subtract(count, addNumerics(invoked.up, before.down));
    seen.push({ index, count, least, most: subtract(count, addNumerics(before.up, invoked.down)) });
  }
  return seen;
}

/** Lists the sums of all subsets. Returns undefined if there are too many. */
function listSums(changes: readonly Numeric[]): Numeric[] | undefined {
  let sums: Numeric[] = [0];
  for (const change of changes) {
    sums = distinct([...sums, ...sums.map((sum) => addNumerics(sum, change))]);
    if (sums.length > MAX_CANDIDATES) return undefined;
  }
  return sums;
}

/** Whether the first count results from 0 if updates may be lost. A higher one may be a higher start. */
function mayStartAtZero(history: History, first: Observation, updates: readonly number[]): boolean {
  const { invoke, complete } = history.columns;
  const changes = updates
    .filter((index) => invoke[index]! < complete[first.index]!)
    .map((index) => getChange(history, index));
  return (
    isAtMost(first.least, 0) &&
    (listSums(changes)?.some((sum) => numericsMatch(sum, first.count)) ?? isAtMost(0, first.most))
  );
}

/** Returns the starts that fit the bounds of all counts, or else one that fits them the longest. */
function listCandidates(
  history: History,
  seen: readonly Observation[],
  updates: readonly number[],
): Numeric[] | undefined {
  const { invoke, complete, status, output } = history.columns;
  // A counter that reads as nil did not exist yet.
  if (seen.some(({ index }) => output[index] === NULL_VALUE)) return [0];
  const listStarts = ({ index, count }: Observation): Numeric[] | undefined => {
    const [certain, possible]: [Numeric[], Numeric[]] = [[], []];
    for (const update of updates) {
      if (status[update] === FAIL || invoke[update]! > complete[index]!) continue;
      const precedes = status[update] === OK && complete[update]! < invoke[index]!;
      (precedes || update === index ? certain : possible).push(getChange(history, update));
    }
    const rest = subtract(count, sumNumerics(certain));
    return listSums(possible)?.map((sum) => subtract(rest, sum));
  };
  const getWidth = ({ least, most }: Observation): Numeric => subtract(most, least);
  let candidates =
    listStarts(seen[0]!) ??
    listStarts(seen.reduce((a, b) => (isAtMost(getWidth(a), getWidth(b)) ? a : b)));
  if (candidates === undefined) return undefined;
  for (const { least, most } of seen) {
    const fitting: Numeric[] = candidates.filter(
      (start) => isAtMost(least, start) && isAtMost(start, most),
    );
    if (fitting.length === 0) return candidates.slice(0, 1);
    candidates = fitting;
  }
  return candidates;
}

/** Returns a start that makes the counter linearizable, any if none does, or undefined if that is open. */
function chooseStart(
  history: History,
  key: number,
  candidates: readonly Numeric[],
  budget: { operations: number },
): Numeric | undefined {
  if (candidates.length === 1) return candidates[0];
  const { columns, dialect } = history;
  const status = columns.status.map((own, index) => (columns.key[index] === key ? own : FAIL));
  let isOpen = false;
  for (const initial of candidates) {
    budget.operations -= history.length;
    if (budget.operations < 0) return undefined;
    const alone = new History({ ...columns, status }, { ...dialect, initial });
    const { verdict } = checkModel(alone, { model: 'counter' });
    if (verdict === 'holds') return initial;
    isOpen ||= verdict === 'inconclusive';
  }
  return isOpen ? undefined : candidates[0];
}
