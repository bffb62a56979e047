import { inline } from '../../util/index.ts';
import { canonicalJson, formatKey, type Operation } from '../../history/index.ts';
import { anomaly, fact, phrase, type Anomaly, type Fact } from '../verdict/fact.ts';
import type { Misplaced } from './misplaced.ts';
import { formatClient } from './operation-text.ts';

export const PUTS: readonly string[] = ['enqueue', 'push', 'add', 'insert'];
export const TAKES: readonly string[] = ['dequeue', 'pop', 'poll'];
export const READS: readonly string[] = ['read', 'get', 'r'];
export const WRITES: readonly string[] = ['write', 'put', 'w', 'set', 'delete', 'append'];
export const STORES: readonly string[] = ['register', 'cas-register', 'kv'];
const ACQUIRES: readonly string[] = ['acquire', 'lock'];
const RELEASES: readonly string[] = ['release', 'unlock'];

const text = (value: unknown): string => canonicalJson(value);
const same = (a: unknown, b: unknown): boolean => text(a) === text(b);
const before = (a: Operation, b: Operation): boolean => a.complete < b.invoke;
const isOneOf = (names: readonly string[]) => (op: Operation) => names.includes(op.f);

/** Information about the rest of the history that is needed to classify a counterexample. */
export interface CoreContext {
  readonly model: string;
  /**
   * Whether the value that `op` observed is the initial one, or was written by an operation invoked
   * before `op` completed.
   */
  readonly hasSource: (op: Operation) => boolean;
  /** Returns the operations that wrote the value that `op` observed. */
  readonly findWriters: (op: Operation) => readonly Operation[];
  /** Returns the failed operations that tried to write this value. */
  readonly findFailedWriters: (value: unknown) => readonly Operation[];
  /** Finds an element that a read of a list returned out of order or too many times. */
  readonly findMisplaced: (read: Operation) => Misplaced | undefined;
  /** Whether the history builds strings by appending to them. */
  readonly appends: boolean;
  /**
   * Finds an element of the read's result that had not been written, and the failed write of it, if
   * any.
   */
  readonly findUnwrittenElement: (
    read: Operation,
  ) => { readonly element: unknown; readonly failed: Operation | undefined } | undefined;
}

/** Classifies a counterexample and describes it in one sentence. `core` is in invocation order. */
export function classifyViolation(core: readonly Operation[], facts: CoreContext): Anomaly {
  return (
    (facts.model === 'mutex' || facts.model === 'lock'
      ? classifyLockViolation(core)
      : (classifyStoreViolation(core, facts) ?? classifyContainerViolation(core, facts))) ??
    (core.length === 1
      ? anomaly(
          'impossible answer',
          fact`${describeOperation(core[0]!)}, but no order of the other operations allows that result.`,
        )
      : {
          kind: 'no valid order',
          ...fact`No order of these operations explains all their results.`,
        })
  );
}

/** Whether the anomaly describes a specific pattern, as opposed to a generic "no valid order". */
export function isNamed(wrong: Anomaly): boolean {
  const vague = ['no valid order', 'impossible answer'].includes(wrong.kind);
  return !vague && wrong.template !== notInOrder('').template;
}

const notInOrder = (order: string): Anomaly =>
  anomaly('order broken', fact`no ${order} order explains these operations.`);

function describeOperation(op: Operation, verb = fact`found`): Fact {
  const client = formatClient(op);
  const where = op.key === undefined ? '' : ` ${formatKey(op.key)}`;
  if (READS.includes(op.f))
    return fact`${client} read${where === '' ? '' : `${where} =`} ${text(op.output)}`;
  if (op.f === 'cas' && Array.isArray(op.input))
    return op.status === 'ok'
      ? fact`${client} changed${where} from ${text(op.input[0])} to ${text(op.input[1])}`
      : fact`${client} ${verb} that${where === '' ? fact` the value` : where} is not ${text(op.input[0])}`;
  if (TAKES.includes(op.f)) return fact`${client} removed ${text(op.output)}`;
  if (op.f === 'peek') return fact`${client} peeked at ${text(op.output)}`;
  if (op.f === 'length') return fact`${client} read a length of ${text(op.output)}`;
  if (op.f === 'delete' && op.key !== undefined) return fact`${client} deleted${where}`;
  return op.input === null || op.input === undefined
    ? fact`${client}'s ${phrase(op.f)}${where}`
    : fact`${client}'s ${phrase(op.f)}${where} ${text(op.input)}`;
}

/** Formats a clause such as `after c1's write x := 2 had already been acknowledged`. */
function describeEarlierWrite(op: Operation): Fact {
  const where = op.key === undefined ? '' : ` ${formatKey(op.key)}`;
  if (op.f === 'cas' && op.status === 'fail')
    return fact`after ${describeOperation(op, fact`had found`)}`;
  const what =
    op.f === 'cas' && Array.isArray(op.input)
      ? fact`cas${where} ${text(op.input[0])} -> ${text(op.input[1])}`
      : op.f === 'delete'
        ? fact`delete${where}`
        : fact`${phrase(op.f)}${where === '' ? fact` of` : `${where} :=`} ${text(op.input)}`;
  return fact`after ${formatClient(op)}'s ${what} had already been acknowledged`;
}

function classifyStoreViolation(
  core: readonly Operation[],
  facts: CoreContext,
): Anomaly | undefined {
  const reads = core.filter(isOneOf(READS));
  const changes = core.filter((op) => WRITES.includes(op.f) || op.f === 'cas');
  if (reads.length + changes.length < core.length || core.length === 0) return undefined;
  const [a, b, c] = core as [Operation, Operation, Operation];
  if (!STORES.includes(facts.model)) return undefined;
  if (core.length === 1 && facts.appends && typeof a.output === 'string')
    return (
      findUnexpectedElement(a, facts) ??
      anomaly(
        'impossible text',
        fact`${describeOperation(a)}, but no order of the writes and appends produces that string.`,
      )
    );
  if (core.length === 1) {
    const holds: unknown = a.f === 'cas' && Array.isArray(a.input) ? a.input[0] : a.output;
    const failed = facts.hasSource(a) ? undefined : facts.findFailedWriters(holds)[0];
    if (failed !== undefined) return describeDirtyRead(a, holds, failed);
    const unwritten =
      a.key === undefined
        ? fact`${describeOperation(a)}, but ${text(holds)} had not been written by then.`
        : fact`${describeOperation(a)}, but ${text(holds)} had not been written to that key by then.`;
    if (!facts.hasSource(a))
      return a.f === 'cas'
        ? anomaly('cas from a value that was never there', unwritten)
        : anomaly('read of a value that was never written', unwritten);
    return anomaly(
      'stale value',
      fact`${describeOperation(a)}, but the value cannot have been ${text(holds)} at any point during that operation.`,
    );
  }
  if (core.length === 2 && reads.length === 1 && changes.length === 1) {
    const [read, change] = [reads[0]!, changes[0]!];
    if (before(change, read))
      return anomaly(
        'stale read',
        fact`${describeOperation(read)} ${describeEarlierWrite(change)}.`,
      );
    if (before(read, change) && !facts.hasSource(read))
      return anomaly(
        'read from the future',
        fact`${describeOperation(read)} before ${formatClient(change)} started to write that value.`,
      );
  }
  if (core.length === 2 && reads.length === 2)
    return before(a, b)
      ? describeConsecutiveReads(a, b, facts)
      : describeConcurrentReads(a, b, facts);
  if (
    core.length === 3 &&
    reads.length === 2 &&
    changes[0] === b &&
    same(a.output, c.output) &&
    before(a, b) &&
    before(b, c)
  )
    return anomaly(
      'stale read',
      fact`${describeOperation(c)} ${describeEarlierWrite(b)}; ${text(c.output)} had been read before that.`,
    );
  if (
    core.length === 3 &&
    reads.length === 3 &&
    same(a.output, c.output) &&
    before(a, b) &&
    before(b, c)
  )
    return anomaly(
      'flip-flop',
      fact`reads returned ${text(a.output)}, then ${text(b.output)}, then ${text(a.output)} again, although that value was written only once.`,
    );
  if (core.length === 3 && reads.length === 3) {
    const cameBack = findFlipFlop(reads, facts);
    if (cameBack !== undefined) return cameBack;
  }
  const swaps = core.filter(
    (op) => op.f === 'cas' && op.status === 'ok' && Array.isArray(op.input),
  );
  if (swaps.length === 2 && core.length === 2) {
    const [x, y] = swaps.map((op) => (op.input as unknown[])[0]);
    if (same(x, y))
      return anomaly(
        'lost update',
        fact`${describeOperation(swaps[0]!)} and ${describeOperation(swaps[1]!)}, but only one of them can have seen ${text(x)}.`,
      );
  }
  if (core.length === 2 && b.f === 'cas' && before(a, b) && (WRITES.includes(a.f) || a.f === 'cas'))
    return anomaly(
      b.status === 'fail' ? 'wrong refusal' : 'stale compare',
      fact`${describeOperation(b)} ${describeEarlierWrite(a)}.`,
    );
  return undefined;
}

/** Describes a dirty read: `op` observed the value of an operation that was reported as failed. */
function describeDirtyRead(op: Operation, value: unknown, failed: Operation): Anomaly {
  const what = WRITES.includes(failed.f) || failed.f === 'cas' ? 'write' : failed.f;
  return anomaly(
    `read of a failed ${what}`,
    fact`${describeOperation(op)}, but ${formatClient(failed)}'s ${phrase(failed.f)} of ${text(value)} had failed.`,
  );
}

/**
 * Describes two incompatible reads, where `a` completed before `b` started. A value is called newer
 * only if real-time order shows it.
 */
function describeConsecutiveReads(a: Operation, b: Operation, facts: CoreContext): Anomaly {
  const seen = fact`${describeOperation(b)} after ${formatClient(a) === formatClient(b) ? fact`having` : inline(fact`${formatClient(a)} had`)} read`;
  const [newer, older] = [facts.findWriters(a), facts.findWriters(b)];
  const follows = older.every((early) => newer.every((late) => before(early, late)));
  if (newer.length > 0 && follows && (older.length > 0 || facts.hasSource(b)))
    return anomaly('non-monotonic read', fact`${seen} the newer value ${text(a.output)}.`);
  if (older.length > 0 && older.every((op) => before(op, a)))
    return anomaly(
      'disagreeing reads',
      fact`${seen} ${text(a.output)}, but the last write of ${text(b.output)} completed before ${formatClient(a)}'s read started.`,
    );
  return anomaly(
    'disagreeing reads',
    fact`${seen} ${text(a.output)}, which no order of the writes allows.`,
  );
}

/**
 * Detects a flip-flop among three reads that may overlap: a value that was written once is read
 * again after another one replaced it.
 */
function findFlipFlop(reads: readonly Operation[], facts: CoreContext): Anomaly | undefined {
  const other = reads.find(
    (read) => reads.filter(({ output }) => same(output, read.output)).length === 1,
  );
  const [first, again] = reads.filter((read) => read !== other);
  if (other === undefined || first === undefined || again === undefined) return undefined;
  if (!same(first.output, again.output)) return undefined;
  if (!before(first, again) || facts.findWriters(again).length > 1) return undefined;
  return anomaly(
    'flip-flop',
    fact`${describeOperation(again)} again after ${text(other.output)}, which ${formatClient(other)} read, had overwritten it.`,
  );
}

/**
 * Describes two concurrent reads of different values, of which only one can be the latest write.
 */
function describeConcurrentReads(
  a: Operation,
  b: Operation,
  facts: CoreContext,
): Anomaly | undefined {
  const wereThere = [a, b].every((read) => {
    const sources = facts.findWriters(read);
    return sources.length > 0 && sources.every((op) => before(op, a) && before(op, b));
  });
  if (same(a.output, b.output)) return undefined;
  const [ofA, ofB] = [facts.findWriters(a), facts.findWriters(b)];
  const wereReplaced =
    ofA.length === 1 && ofB.length === 1 && before(ofA[0]!, b) && before(ofB[0]!, a);
  if (!wereThere && wereReplaced)
    return anomaly(
      'disagreeing reads',
      fact`${describeOperation(a)} and ${describeOperation(b)}, but each write completed before the other value was read, and only one of them can be the latest.`,
    );
  if (!wereThere) return undefined;
  return anomaly(
    'disagreeing reads',
    fact`${describeOperation(a)} and ${describeOperation(b)} after both writes had completed, but only one of them can be the latest.`,
  );
}

/** Detects a value that was removed from a container more times than it was added. */
function findExcessDeliveries(
  takes: readonly Operation[],
  facts: CoreContext,
): Anomaly | undefined {
  const [first] = takes;
  if (first === undefined || takes.length < 3 || first.output === null) return undefined;
  const last = Math.max(...takes.map(({ complete }) => complete));
  const puts = facts.findWriters(first).filter(({ invoke }) => invoke < last).length;
  if (puts >= takes.length || !takes.every((op) => same(op.output, first.output))) return undefined;
  return anomaly(
    'duplicate delivery',
    fact`${text(first.output)} was removed ${takes.length} times, but added only ${puts === 1 ? fact`once` : inline(fact`${puts} times`)}.`,
  );
}

function classifyContainerViolation(
  core: readonly Operation[],
  facts: CoreContext,
): Anomaly | undefined {
  const takes = core.filter(isOneOf(TAKES));
  const puts = core.filter(isOneOf(PUTS));
  const [a, b] = core as [Operation, Operation];
  const order = facts.model === 'stack' ? 'last-in-first-out' : 'first-in-first-out';
  const isQuery = takes.length === 1 || a.f === 'peek';
  const failed =
    core.length === 1 && isQuery && !facts.hasSource(a)
      ? facts.findFailedWriters(a.output)[0]
      : undefined;
  if (failed !== undefined) return describeDirtyRead(a, a.output, failed);
  if (core.length === 1 && takes.length === 1 && a.output !== null)
    return facts.hasSource(a)
      ? anomaly(
          'wrong element',
          fact`${describeOperation(a)}, but that cannot have been the next element at any point during the operation.`,
        )
      : anomaly(
          'element out of nowhere',
          fact`${describeOperation(a)}, but ${text(a.output)} had not been added by then.`,
        );
  const many = takes.length === core.length ? findExcessDeliveries(takes, facts) : undefined;
  if (many !== undefined) return many;
  if (core.length === 2 && takes.length === 2 && same(a.output, b.output) && a.output !== null)
    return anomaly(
      'duplicate delivery',
      fact`${formatClient(a)} and ${formatClient(b)} both removed ${text(a.output)}, which was added only once.`,
    );
  if (core.length === 2 && takes.length === 2 && facts.model === 'queue' && before(a, b))
    return anomaly(
      'order broken',
      fact`${describeOperation(a)} before ${text(b.output)}, which had been enqueued first.`,
    );
  const isPair = core.length === 2 && takes.length === 2 && before(a, b);
  if (isPair && facts.model === 'stack' && wasOnTop(a, b, facts))
    return anomaly(
      'order broken',
      fact`${describeOperation(a)} while ${text(b.output)}, which was pushed later, was still on top of it.`,
    );
  const empty = takes.find((op) => op.output === null);
  if (empty !== undefined && puts.length > 0)
    return anomaly(
      'lost element',
      fact`${formatClient(empty)} got an empty result while ${text(puts[0]!.input)} was still in the ${facts.model}.`,
    );
  if (core.length === 2 && puts.length === 1 && wasFirst(puts[0]!, takes[0], facts)) {
    const [put, take] = [text(puts[0]!.input), describeOperation(takes[0]!)];
    return facts.model === 'stack'
      ? anomaly(
          'order broken',
          fact`${take} while ${put}, which was pushed later, was still on top of it.`,
        )
      : anomaly(
          'order broken',
          fact`${take} while ${put}, which was enqueued first, was still in the queue.`,
        );
  }
  if (takes.length > 0 && puts.length + takes.length === core.length) return notInOrder(order);
  const query = core.find(({ f }) => f === 'contains');
  if (query !== undefined && core.length === 2) return classifyContains(core, query);
  if (core.length === 2) {
    const seen = classifyPeekOrLength(a, b, facts.model);
    if (seen !== undefined) return seen;
  }
  const reads = core.filter(isOneOf(READS));
  if (core.length === 1 && facts.model === 'log' && isOneOf(['read', 'get'])(a))
    if (!Array.isArray(a.output) && typeof a.input !== 'number')
      return anomaly(
        'answer of the wrong shape',
        fact`${describeOperation(a)}, but a read of a log must return the list of its entries, or [] if it is empty.`,
      );
  if (core.length === 1 && reads.length === 1)
    return (
      findUnexpectedElement(a, facts) ??
      (facts.model === 'log' ? findMisplacedEntry(a, facts) : undefined)
    );
  if (core.length === 2 && reads.length === 2) return findDivergingReads(a, b);
  return reads.length === 1 ? classifyCollectionRead(core, reads[0]!, facts) : undefined;
}

/**
 * Whether `put` completed before `take` started or, in a queue, before the element that `take`
 * returned was enqueued.
 */
function wasFirst(put: Operation, take: Operation | undefined, facts: CoreContext): boolean {
  if (take === undefined || before(put, take)) return take !== undefined;
  const sources = facts.model === 'queue' ? facts.findWriters(take) : [];
  return sources.length > 0 && sources.every((source) => before(put, source));
}

/** Whether the element that `later` popped was on top of the one that `take` popped earlier. */
function wasOnTop(take: Operation, later: Operation, facts: CoreContext): boolean {
  const [below, ...others] = facts.findWriters(take);
  const [top, ...more] = facts.findWriters(later);
  if (below === undefined || top === undefined || others.length + more.length > 0) return false;
  return before(below, top) && before(top, take);
}

/** Describes a `contains` that contradicts an add or a remove that completed before it started. */
function classifyContains(core: readonly Operation[], query: Operation): Anomaly | undefined {
  const other = core.find((op) => op !== query)!;
  if (!before(other, query) || !isOneOf([...PUTS, 'remove', 'delete'])(other)) return undefined;
  const element = text(other.input);
  return anomaly(
    query.output === true ? 'resurrected element' : 'lost element',
    fact`${formatClient(query)} found ${element} ${query.output === true ? fact`present` : fact`absent`} after ${formatClient(other)}'s ${phrase(other.f)} of it had been acknowledged.`,
  );
}

/** Describes a read of a collection that contains an element that had not been added. */
function findUnexpectedElement(read: Operation, facts: CoreContext): Anomaly | undefined {
  const unwritten = facts.findUnwrittenElement(read);
  if (unwritten === undefined) return undefined;
  const { element, failed } = unwritten;
  return failed === undefined
    ? anomaly(
        'element out of nowhere',
        fact`${formatClient(read)} read ${text(element)}, but it had not been added by then.`,
      )
    : anomaly(
        `read of a failed ${failed.f}`,
        fact`${formatClient(read)} read ${text(element)}, but ${formatClient(failed)}'s ${phrase(failed.f)} of it had failed.`,
      );
}

/**
 * Describes a read of a log that returns entries out of order, or an entry more times than it was
 * appended.
 */
function findMisplacedEntry(read: Operation, facts: CoreContext): Anomaly | undefined {
  const misplaced = facts.findMisplaced(read);
  if (misplaced === undefined) return undefined;
  if (misplaced.wrong === 'number') {
    const { element, times, puts } = misplaced;
    const often = (count: number): string => ['', 'once', 'twice'][count] ?? `${count} times`;
    return anomaly(
      'duplicated element',
      fact`${formatClient(read)} read ${text(element)} ${often(times)}, but it was appended only ${often(puts.length)}.`,
    );
  }
  const { shownFirst, endedFirst } = misplaced;
  return anomaly(
    'order broken',
    fact`${formatClient(read)} read ${text(shownFirst.input)} before ${text(endedFirst.input)}, whose ${phrase(endedFirst.f)} completed before that of ${text(shownFirst.input)} started.`,
  );
}

/** Describes a `peek` or `length` that contradicts an update that completed before it started. */
function classifyPeekOrLength(
  change: Operation,
  query: Operation,
  model: string,
): Anomaly | undefined {
  if (!before(change, query)) return undefined;
  const put = text(change.input);
  if (query.f === 'length')
    return anomaly(
      'lost element',
      fact`${formatClient(query)} read a length of ${text(query.output)} after ${formatClient(change)}'s ${phrase(change.f)} of ${put} had been acknowledged.`,
    );
  if (query.f !== 'peek' || !PUTS.includes(change.f)) return undefined;
  if (query.output === null)
    return anomaly(
      'lost element',
      fact`${formatClient(query)} got an empty result while ${put} was still in the ${model}.`,
    );
  return anomaly(
    'order broken',
    model === 'stack'
      ? fact`${describeOperation(query)} while ${put}, which was pushed later, was still on top of it.`
      : fact`${describeOperation(query)} while ${put}, which was enqueued first, was still in the queue.`,
  );
}

/**
 * Describes two reads of a log where neither is a prefix of the other, or where the later read is
 * shorter.
 */
function findDivergingReads(a: Operation, b: Operation): Anomaly | undefined {
  if (!Array.isArray(a.output) || !Array.isArray(b.output)) return undefined;
  const [x, y] = [a.output as unknown[], b.output as unknown[]];
  const part = x.findIndex((entry, at) => at < y.length && !same(entry, y[at]));
  if (part >= 0)
    return anomaly(
      'disagreeing reads',
      fact`at offset ${part}, ${formatClient(a)} read ${text(x[part])} and ${formatClient(b)} read ${text(y[part])}.`,
    );
  return before(a, b) && y.length < x.length
    ? anomaly(
        'lost element',
        fact`${formatClient(b)} read ${y.length} entries after ${formatClient(a)} had read ${x.length}.`,
      )
    : undefined;
}

/**
 * Describes a read that contains one element but lacks another whose add had completed before the
 * first was added.
 */
function findMissingPredecessor(
  add: Operation,
  read: Operation,
  facts: CoreContext,
): Anomaly | undefined {
  if (!Array.isArray(read.output) || !(PUTS.includes(add.f) || add.f === 'append'))
    return undefined;
  const later = (read.output as unknown[]).find((output) => {
    const sources = facts.findWriters({ ...read, output });
    return sources.length > 0 && sources.every((op) => before(add, op));
  });
  if (later === undefined) return undefined;
  return anomaly(
    'lost element',
    fact`${formatClient(read)} read ${text(later)} but not ${text(add.input)}, which had been added first.`,
  );
}

/**
 * Describes a read of a collection or a counter that contradicts updates acknowledged before it
 * started.
 */
function classifyCollectionRead(
  core: readonly Operation[],
  read: Operation,
  facts: CoreContext,
): Anomaly | undefined {
  const changes = core.filter((op) => op !== read);
  const change = changes[0];
  if (change === undefined) return undefined;
  if (!changes.every((op) => before(op, read)))
    return changes.length === 1 ? findMissingPredecessor(change, read, facts) : undefined;
  if (facts.model === 'counter' && typeof read.output === 'number') {
    const sum = changes.reduce((total, op) => total + getDelta(op), 0);
    return read.output < sum && changes.every((op) => getDelta(op) > 0)
      ? anomaly(
          'lost increment',
          fact`${formatClient(read)} read ${read.output}, but ${changes.length === 1 ? inline(fact`an increment of ${sum}`) : inline(fact`${changes.length} increments that add up to ${sum}`)} had already been acknowledged.`,
        )
      : undefined;
  }
  if (changes.length > 1) return undefined;
  const elements = Array.isArray(read.output) ? read.output.map(text) : [];
  const element = text(change.input);
  const was = fact`after ${formatClient(change)}'s ${phrase(change.f)} of it had been acknowledged`;
  const adds = PUTS.includes(change.f) || change.f === 'append';
  if (adds && !elements.includes(element))
    return anomaly(
      'lost element',
      fact`${formatClient(read)}'s read did not include ${element} ${was}.`,
    );
  if (!adds && elements.includes(element))
    return anomaly('resurrected element', fact`${formatClient(read)} read ${element} ${was}.`);
  return undefined;
}

function classifyLockViolation(core: readonly Operation[]): Anomaly | undefined {
  const acquires = core.filter(isOneOf(ACQUIRES));
  const releases = core.filter(isOneOf(RELEASES));
  if (acquires.length === 2 && releases.length === 0) {
    const [a, b] = acquires as [Operation, Operation];
    if (
      typeof a.output === 'number' &&
      typeof b.output === 'number' &&
      before(a, b) &&
      b.output <= a.output
    )
      return anomaly(
        'fencing token went back',
        fact`${formatClient(b)} received token ${b.output} after ${formatClient(a)} had received ${a.output}.`,
      );
    if (typeof a.output === 'number' && a.output === b.output)
      return anomaly(
        'fencing token given twice',
        fact`${formatClient(a)} and ${formatClient(b)} both received token ${a.output}.`,
      );
    if (formatClient(a) === formatClient(b))
      return anomaly(
        'lock taken twice',
        fact`${formatClient(a)} acquired the lock twice, with no release in between.`,
      );
    return anomaly(
      'lock held twice',
      fact`${formatClient(a)} and ${formatClient(b)} both acquired the lock, and neither can have released it in between.`,
    );
  }
  if (acquires.length === 0 && releases.length > 0)
    return anomaly(
      'release of a lock that was not held',
      fact`${formatClient(releases[0]!)} released the lock, but cannot have been its holder.`,
    );
  return undefined;
}

function getDelta(op: Operation): number {
  const by = typeof op.input === 'number' ? op.input : 1;
  return op.f === 'decrement' || op.f === 'dec' ? -by : by;
}
