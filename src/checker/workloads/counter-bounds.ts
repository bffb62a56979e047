import {
  addNumerics,
  compareNumerics,
  isBelow,
  isNumeric,
  negate,
  numericsMatch,
  sumNumerics,
  toNumeric,
  type Numeric,
  type Operation,
} from '../../history/index.ts';
import { fact } from '../verdict/fact.ts';
import { noWriteSucceeded, type Untested } from '../verdict/untested.ts';
import { countLeading } from '../../util/index.ts';
import { createFinding, listIndices } from './finding.ts';
import { groupByValue, toIdentity } from './identity.ts';
import { describeStaleRead, findLastReads } from './last-reads.ts';
import { formatCount, formatId, formatList, toParameter } from './format.ts';
import {
  isFailed,
  isOk,
  precedes,
  type Finding,
  type WorkloadResult,
  type Workload,
  type WorkloadOptions,
} from './workload.ts';

const DOWN: readonly string[] = ['decrement', 'dec'];
const READS: readonly string[] = ['read', 'get'];
/**
 * The maximum number of subset sums to enumerate for updates with unknown outcomes. Above it, only
 * the bounds are checked.
 */
const MAX_SUMS = 100_000;
const MAX_SHOWN = 8;

function getDelta({ f, input }: Operation): Numeric {
  const amount = toNumeric(input ?? 1)!;
  return DOWN.includes(f) ? negate(amount) : amount;
}

const getCount = (read: Operation): Numeric => toNumeric(read.output)!;
const getIncrease = (op: Operation): Numeric => (isBelow(0, getDelta(op)) ? getDelta(op) : 0);
const getDecrease = (op: Operation): Numeric => (isBelow(getDelta(op), 0) ? getDelta(op) : 0);

const COUNTER = {
  functions: ['add', 'increment', 'inc', ...DOWN, ...READS],
  initial: { expected: 'a number', accepts: isNumeric },
  validate(op: Operation): string | undefined {
    if (READS.includes(op.f))
      return isOk(op) && op.output !== null && !isNumeric(op.output)
        ? 'a number as the result of a counter read'
        : undefined;
    return isNumeric(op.input ?? 1)
      ? undefined
      : `a number as the argument of ${op.f}, or no argument for 1`;
  },
} satisfies Partial<Workload>;

interface Counter {
  readonly start: Numeric;
  readonly reads: readonly Operation[];
  /** The updates that took effect or may have. */
  readonly changes: readonly Operation[];
  readonly untested: Untested | undefined;
}

function parseCounter(
  operations: readonly Operation[],
  { initial, nilRead }: WorkloadOptions,
): Counter {
  const start = toNumeric(initial) ?? 0;
  // Stores return nil for a counter that nothing was added to.
  const reads = operations
    .filter((op) => READS.includes(op.f) && isOk(op) && (op.output !== null || nilRead === 'value'))
    .map((op) => (op.output === null ? { ...op, output: 0 } : op));
  const attempts = operations.filter((op) => !READS.includes(op.f));
  const hasChanged = attempts.some(isOk) || reads.some((op) => !numericsMatch(getCount(op), start));
  return {
    start,
    reads,
    changes: attempts.filter((op) => !isFailed(op)),
    untested: hasChanged ? undefined : noWriteSucceeded(attempts.length),
  };
}

/**
 * Jepsen's counter workload. Each read must lie between the updates acknowledged before it started
 * and those attempted before it completed. This is weaker than linearizability, because two reads
 * may disagree on the order of concurrent updates.
 */
export const counterBounds: Workload = {
  name: 'counter-bounds',
  ...COUNTER,
  check(operations, options): WorkloadResult {
    const { start, reads, changes, untested } = parseCounter(operations, options);
    const acknowledged = changes.filter(isOk);
    const upsBegun = createPrefixSum(changes.map((op) => [op.invoke, getIncrease(op)]));
    const downsBegun = createPrefixSum(changes.map((op) => [op.invoke, getDecrease(op)]));
    const upsEnded = createPrefixSum(acknowledged.map((op) => [op.complete, getIncrease(op)]));
    const downsEnded = createPrefixSum(acknowledged.map((op) => [op.complete, getDecrease(op)]));
    const findings = reads.flatMap((read): Finding[] => {
      const lowest = sumNumerics([start, upsEnded(read.invoke), downsBegun(read.complete)]);
      const highest = sumNumerics([start, upsBegun(read.complete), downsEnded(read.invoke)]);
      if (isBelow(getCount(read), lowest)) return [reportOutOfBounds(read, lowest, changes)];
      return isBelow(highest, getCount(read)) ? [reportOutOfBounds(read, highest, changes)] : [];
    });
    return {
      procedure: `computing bounds for ${formatCount(reads.length, 'read')}`,
      findings,
      notes: describeStart(start),
      undecided: reads.length === 0 ? 'no read of the counter succeeded' : undefined,
      untested,
    };
  },
};

const describeStart = (start: Numeric): string[] =>
  start === 0 ? [] : [`All counts include the initial value ${start}.`];

/** Returns a function that sums the amounts before a given event position. */
function createPrefixSum(
  entries: (readonly [position: number, amount: Numeric])[],
): (at: number) => Numeric {
  const sorted = entries.toSorted(([a], [b]) => a - b);
  const sums: Numeric[] = [0];
  for (const [, amount] of sorted) sums.push(addNumerics(sums.at(-1)!, amount));
  return (at) => sums[countLeading(sorted, ([position]) => position < at)]!;
}

function reportOutOfBounds(
  read: Operation,
  bound: Numeric,
  changes: readonly Operation[],
): Finding {
  const tooLow = isBelow(getCount(read), bound);
  const counts = changes.filter((op) =>
    tooLow ? isOk(op) && precedes(op, read) && getIncrease(op) !== 0 : op.invoke < read.complete,
  );
  const [value, limit] = [toParameter(getCount(read)), toParameter(bound)];
  return createFinding(
    tooLow ? 'too low' : 'too high',
    listIndices([...counts.slice(-MAX_SHOWN), read]),
    tooLow
      ? fact`${formatId(read)} read ${value}, but the counter must be at least ${limit}, given the updates acknowledged before the read started.`
      : fact`${formatId(read)} read ${value}, but the counter can be at most ${limit}, given the updates attempted before the read completed.`,
    counts.length === 0
      ? [fact`Nothing had been added by then.`]
      : [fact`${tooLow ? 'Acknowledged' : 'Attempted'} by then: ${formatList(counts, formatId)}.`],
  );
}

/**
 * An eventually consistent counter. Each final read must include all acknowledged updates, plus any
 * subset of those with an unknown outcome. If no read is marked as final, each client's last read
 * counts, provided that it started after every acknowledged update.
 */
export const eventualCounter: Workload = {
  name: 'eventual-counter',
  needsClients: true,
  ...COUNTER,
  check(operations, options): WorkloadResult {
    const { start, reads, changes, untested } = parseCounter(operations, options);
    const marked = operations.some((op) => op.final === true);
    const { final: lastReads, early } = findLastReads(
      operations,
      reads,
      changes.filter(isOk),
      options,
    );
    const { findings, unproven } = checkTotals(lastReads, start, changes);
    const [stale] = checkTotals(early, start, changes).findings;
    const staleRead = early.find(({ index }) => stale?.operations.includes(index));
    return {
      procedure: marked
        ? `comparing ${formatCount(lastReads.length, 'final read')}`
        : `comparing the last reads of ${formatCount(lastReads.length, 'client')}`,
      findings,
      notes: describeStart(start),
      possibleViolation:
        (staleRead && describeStaleRead(staleRead, 'does not match the updates before it')) ??
        unproven,
      undecided: lastReads.length === 0 ? describeMissingRead(marked) : undefined,
      untested,
    };
  },
};

/**
 * Checks that each read includes all acknowledged updates. `unproven` names a read that is within
 * its bounds, but has too many possible sums to be found among them.
 */
function checkTotals(
  reads: readonly Operation[],
  start: Numeric,
  changes: readonly Operation[],
): { findings: Finding[]; unproven: string | undefined } {
  const findings: Finding[] = [];
  let unproven: string | undefined;
  // The reads usually follow the same updates, so the possible sums are computed once per
  // group.
  const ends = changes.map(({ complete }) => complete).sort(compareNumerics);
  const groups = groupByValue(reads, (read) => [
    countLeading(ends, (end) => end < read.invoke),
    countLeading(changes, ({ invoke }) => invoke < read.complete),
  ]);
  for (const group of groups.values()) {
    const first = group[0]!;
    const acknowledged = changes.filter((op) => precedes(op, first));
    const open = changes.filter((op) => !precedes(op, first) && !precedes(first, op));
    const acknowledgedTotal = addNumerics(start, sumNumerics(acknowledged.map(getDelta)));
    const sums = listSums(acknowledgedTotal, open);
    for (const read of group.filter((one) => !isAmong(one, sums)))
      if (sums.length > MAX_SUMS && isWithinBounds(read, acknowledgedTotal, open))
        unproven ??= `${formatCount(open.length, 'update')} with an unknown outcome allow too many sums to check the read ${formatId(read)}`;
      else findings.push(reportWrongFinalValue(read, acknowledgedTotal, acknowledged, open));
  }
  return { findings, unproven };
}

function reportWrongFinalValue(
  read: Operation,
  acknowledgedTotal: Numeric,
  acknowledged: readonly Operation[],
  open: readonly Operation[],
): Finding {
  return createFinding(
    'wrong in the end',
    listIndices([...acknowledged.slice(-MAX_SHOWN), ...open.slice(-MAX_SHOWN), read]),
    fact`${formatId(read)} read ${toParameter(getCount(read))} after all updates had ended, but the acknowledged total is ${toParameter(acknowledgedTotal)}.`,
    [
      acknowledged.length === 0
        ? fact`No update was acknowledged.`
        : fact`Acknowledged: ${formatList(acknowledged, formatId)}.`,
      ...(open.length === 0
        ? []
        : [
            fact`No subset of the updates with an unknown outcome (${formatList(open, formatId)}) explains the difference.`,
          ]),
    ],
  );
}

const describeMissingRead = (marked: boolean): string =>
  marked ? 'no final read succeeded' : 'no read started after the last update had completed';

/**
 * Returns `start` plus the sum of each subset of the updates, in ascending order. It stops once it
 * has more than {@link MAX_SUMS}.
 */
function listSums(start: Numeric, changes: readonly Operation[]): Numeric[] {
  const sums = new Map([[toIdentity(start), start]]);
  for (const equal of groupByValue(changes, getDelta).values()) {
    if (sums.size > MAX_SUMS) break;
    // Adding the same amount again can only extend the sums that the previous round found.
    let fresh = [...sums.values()];
    for (const change of equal) {
      if (sums.size > MAX_SUMS) break;
      fresh = fresh
        .map((sum) => addNumerics(sum, getDelta(change)))
        .filter((sum) => !sums.has(toIdentity(sum)));
      for (const sum of fresh) sums.set(toIdentity(sum), sum);
    }
  }
  return [...sums.values()].sort(compareNumerics);
}

function isAmong(read: Operation, sums: readonly Numeric[]): boolean {
  const nearest = sums[countLeading(sums, (sum) => isBelow(sum, getCount(read)))];
  return nearest !== undefined && numericsMatch(nearest, getCount(read));
}

function isWithinBounds(read: Operation, start: Numeric, changes: readonly Operation[]): boolean {
  const lowest = addNumerics(start, sumNumerics(changes.map(getDecrease)));
  const highest = addNumerics(start, sumNumerics(changes.map(getIncrease)));
  return !isBelow(getCount(read), lowest) && !isBelow(highest, getCount(read));
}
