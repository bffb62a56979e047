import { canonicalJson } from '../../history/canonical-json.ts';
import type { Operation } from '../../history/history.ts';
import { anomaly, fact, type Anomaly, type Fact } from '../verdict/fact.ts';
import { keyText } from '../../history/formats/operation-text.ts';
import type { Misplaced } from './misplaced.ts';
import { clientName } from './operation-text.ts';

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

/** What the sentence may need to know beside the core. */
export interface CoreFacts {
  readonly model: string;
  /** Whether any operation at all put this value there. */
  readonly hasSource: (op: Operation) => boolean;
  /** Operations that put the value there which the operation found. */
  readonly sourcesOf: (op: Operation) => readonly Operation[];
  /** Operations that tried to put this value there and were told that they had failed. */
  readonly failedSources: (value: unknown) => readonly Operation[];
  /** An element of a list that was read in the wrong place, or too often. */
  readonly misplacedIn: (read: Operation) => Misplaced | undefined;
  /** Whether texts are put together from appended pieces. */
  readonly appends: boolean;
  /** An element of what was read that nobody had put there, and who had tried to. */
  readonly strangeIn: (
    read: Operation,
  ) => { readonly element: unknown; readonly failed: Operation | undefined } | undefined;
}

/** What went wrong, in one plain sentence; the operations are a core, in order of invocation. */
export function anomalyOf(core: readonly Operation[], facts: CoreFacts): Anomaly {
  return (
    (facts.model === 'mutex' || facts.model === 'lock'
      ? lockAnomaly(core)
      : (storeAnomaly(core, facts) ?? containerAnomaly(core, facts))) ??
    (core.length === 1
      ? anomaly(
          'impossible answer',
          fact`${told(core[0]!)}, which no order of the other operations allows.`,
        )
      : {
          kind: 'no valid order',
          ...fact`No order of these ${core.length} operations explains all their answers.`,
        })
  );
}

/** Whether it says what happened, and not only that something is wrong. */
export function isNamed(wrong: Anomaly): boolean {
  const vague = ['no valid order', 'impossible answer'].includes(wrong.kind);
  return !vague && wrong.template !== notInOrder('').template;
}

const notInOrder = (order: string): Anomaly =>
  anomaly('order broken', fact`these operations cannot be ${order}.`);

function told(op: Operation, wasTold = 'was told'): Fact {
  const client = clientName(op);
  const where = op.key === undefined ? '' : ` ${keyText(op.key)}`;
  if (READS.includes(op.f)) return fact`${client} read${where} = ${text(op.output)}`;
  if (op.f === 'cas' && Array.isArray(op.input))
    return op.status === 'ok'
      ? fact`${client} changed${where} from ${text(op.input[0])} to ${text(op.input[1])}`
      : fact`${client} ${wasTold} that${where === '' ? ' the value' : where} is not ${text(op.input[0])}`;
  if (TAKES.includes(op.f)) return fact`${client} took out ${text(op.output)}`;
  if (op.f === 'peek') return fact`${client} saw ${text(op.output)}`;
  if (op.f === 'length') return fact`${client} was told a length of ${text(op.output)}`;
  if (op.f === 'delete' && op.key !== undefined) return fact`${client} deleted${where}`;
  return op.input === null || op.input === undefined
    ? fact`${client}'s ${op.f}${where}`
    : fact`${client}'s ${op.f}${where} ${text(op.input)}`;
}

/** `after c1's write x := 2 had already been acknowledged`. */
function afterwards(op: Operation): Fact {
  const where = op.key === undefined ? '' : ` ${keyText(op.key)}`;
  if (op.f === 'cas' && op.status === 'fail') return fact`after ${told(op, 'had been told')}`;
  const what =
    op.f === 'cas' && Array.isArray(op.input)
      ? fact`cas${where} ${text(op.input[0])} -> ${text(op.input[1])}`
      : op.f === 'delete'
        ? fact`delete${where}`
        : fact`${op.f}${where} := ${text(op.input)}`;
  return fact`after ${clientName(op)}'s ${what} had already been acknowledged`;
}

function storeAnomaly(core: readonly Operation[], facts: CoreFacts): Anomaly | undefined {
  const reads = core.filter(isOneOf(READS));
  const changes = core.filter((op) => WRITES.includes(op.f) || op.f === 'cas');
  if (reads.length + changes.length < core.length || core.length === 0) return undefined;
  const [a, b, c] = core as [Operation, Operation, Operation];
  if (!STORES.includes(facts.model)) return undefined;
  if (core.length === 1 && facts.appends && typeof a.output === 'string')
    return (
      strangeElement(a, facts) ??
      anomaly('impossible text', fact`${told(a)}, which no order of the changes gives.`)
    );
  if (core.length === 1) {
    const holds: unknown = a.f === 'cas' && Array.isArray(a.input) ? a.input[0] : a.output;
    const failed = facts.hasSource(a) ? undefined : facts.failedSources(holds)[0];
    if (failed !== undefined) return failedWasSeen(a, holds, failed);
    if (!facts.hasSource(a))
      return a.f === 'cas'
        ? anomaly(
            'cas from a value that was never there',
            fact`${told(a)}, but nobody had written ${text(holds)} by then.`,
          )
        : anomaly(
            'read of a value that was never written',
            fact`${told(a)}, but nobody had written ${text(holds)} by then.`,
          );
    return anomaly(
      'stale value',
      fact`${told(a)}, but it cannot have held ${text(holds)} at any moment of that operation.`,
    );
  }
  if (core.length === 2 && reads.length === 1 && changes.length === 1) {
    const [read, change] = [reads[0]!, changes[0]!];
    if (before(change, read))
      return anomaly('stale read', fact`${told(read)} ${afterwards(change)}.`);
    if (before(read, change) && !facts.hasSource(read))
      return anomaly(
        'read from the future',
        fact`${told(read)} before ${clientName(change)} began to write it.`,
      );
  }
  if (core.length === 2 && reads.length === 2)
    return before(a, b) ? readsBackwards(a, b, facts) : readsOfTwo(a, b, facts);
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
      fact`${told(c)} ${afterwards(b)}; ${text(c.output)} had been read before that.`,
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
      fact`reads saw ${text(a.output)}, then ${text(b.output)}, then ${text(a.output)} again, which was written only once.`,
    );
  if (core.length === 3 && reads.length === 3) {
    const cameBack = valueThatCameBack(reads, facts);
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
        fact`${told(swaps[0]!)} and ${told(swaps[1]!)}, but both cannot have found ${text(x)}.`,
      );
  }
  if (core.length === 2 && b.f === 'cas' && before(a, b) && (WRITES.includes(a.f) || a.f === 'cas'))
    return anomaly(
      b.status === 'fail' ? 'wrong refusal' : 'stale compare',
      fact`${told(b)} ${afterwards(a)}.`,
    );
  return undefined;
}

/** Whoever was told that it failed must have had no effect. */
function failedWasSeen(op: Operation, value: unknown, failed: Operation): Anomaly {
  const what = WRITES.includes(failed.f) || failed.f === 'cas' ? 'write' : failed.f;
  return anomaly(
    `read of a failed ${what}`,
    fact`${told(op)}, but ${clientName(failed)}'s ${failed.f} of ${text(value)} had failed.`,
  );
}

/** `a` read before `b` did, and no order allows both. Which value is newer, only real time can tell. */
function readsBackwards(a: Operation, b: Operation, facts: CoreFacts): Anomaly {
  const seen = fact`${told(b)} after ${clientName(a) === clientName(b) ? 'having' : `${clientName(a)} had`} read`;
  const [newer, older] = [facts.sourcesOf(a), facts.sourcesOf(b)];
  const follows = older.every((early) => newer.every((late) => before(early, late)));
  if (newer.length > 0 && follows && (older.length > 0 || facts.hasSource(b)))
    return anomaly('non-monotonic read', fact`${seen} the newer value ${text(a.output)}.`);
  if (older.length > 0 && older.every((op) => before(op, a)))
    return anomaly(
      'disagreeing reads',
      fact`${seen} ${text(a.output)}, but ${text(b.output)} was put there before ${clientName(a)} began to read, and not again since.`,
    );
  return anomaly(
    'disagreeing reads',
    fact`${seen} ${text(a.output)}, which no order of the changes allows.`,
  );
}

/** Two reads of one value, and at some time between its write and the later of them one of another, whatever overlaps. */
function valueThatCameBack(reads: readonly Operation[], facts: CoreFacts): Anomaly | undefined {
  const other = reads.find(
    (read) => reads.filter(({ output }) => same(output, read.output)).length === 1,
  );
  const [first, again] = reads.filter((read) => read !== other);
  if (other === undefined || first === undefined || again === undefined) return undefined;
  if (!before(first, again) || facts.sourcesOf(again).length > 1) return undefined;
  return anomaly(
    'flip-flop',
    fact`${told(again)} again after ${text(other.output)}, which ${clientName(other)} read, had replaced it.`,
  );
}

/** Two reads at the same time, of values that had both been there before: only one of them can be the last. */
function readsOfTwo(a: Operation, b: Operation, facts: CoreFacts): Anomaly | undefined {
  const wereThere = [a, b].every((read) => {
    const sources = facts.sourcesOf(read);
    return sources.length > 0 && sources.every((op) => before(op, a) && before(op, b));
  });
  if (same(a.output, b.output)) return undefined;
  const [ofA, ofB] = [facts.sourcesOf(a), facts.sourcesOf(b)];
  const wereReplaced =
    ofA.length === 1 && ofB.length === 1 && before(ofA[0]!, b) && before(ofB[0]!, a);
  if (!wereThere && wereReplaced)
    return anomaly(
      'disagreeing reads',
      fact`${told(a)} and ${told(b)}, but each value had been put there before the other was read, and only one of them can have been the last.`,
    );
  if (!wereThere) return undefined;
  return anomaly(
    'disagreeing reads',
    fact`${told(a)} and ${told(b)} after both had been put there, but only one of them can have been the last.`,
  );
}

/** More of one value came out than went in. */
function tooMany(takes: readonly Operation[], facts: CoreFacts): Anomaly | undefined {
  const [first] = takes;
  if (first === undefined || takes.length < 3 || first.output === null) return undefined;
  const last = Math.max(...takes.map(({ complete }) => complete));
  const puts = facts.sourcesOf(first).filter(({ invoke }) => invoke < last).length;
  if (puts >= takes.length || !takes.every((op) => same(op.output, first.output))) return undefined;
  return anomaly(
    'duplicate delivery',
    fact`${text(first.output)} was taken out ${takes.length} times, but put in only ${puts === 1 ? 'once' : `${puts} times`}.`,
  );
}

function containerAnomaly(core: readonly Operation[], facts: CoreFacts): Anomaly | undefined {
  const takes = core.filter(isOneOf(TAKES));
  const puts = core.filter(isOneOf(PUTS));
  const [a, b] = core as [Operation, Operation];
  const order = facts.model === 'stack' ? 'last-in-first-out' : 'first-in-first-out';
  const looks = takes.length === 1 || a.f === 'peek';
  const failed =
    core.length === 1 && looks && !facts.hasSource(a)
      ? facts.failedSources(a.output)[0]
      : undefined;
  if (failed !== undefined) return failedWasSeen(a, a.output, failed);
  if (core.length === 1 && takes.length === 1 && a.output !== null)
    return facts.hasSource(a)
      ? anomaly(
          'wrong element',
          fact`${told(a)}, but it was not there to be taken at any moment of that operation.`,
        )
      : anomaly(
          'element out of nowhere',
          fact`${told(a)}, but nobody had put ${text(a.output)} in by then.`,
        );
  const many = takes.length === core.length ? tooMany(takes, facts) : undefined;
  if (many !== undefined) return many;
  if (core.length === 2 && takes.length === 2 && same(a.output, b.output) && a.output !== null)
    return anomaly(
      'duplicate delivery',
      fact`${clientName(a)} and ${clientName(b)} both took out ${text(a.output)}, which was put in only once.`,
    );
  if (core.length === 2 && takes.length === 2 && facts.model === 'queue' && before(a, b))
    return anomaly(
      'order broken',
      fact`${told(a)} before ${text(b.output)}, which had been put in first.`,
    );
  const isPair = core.length === 2 && takes.length === 2 && before(a, b);
  if (isPair && facts.model === 'stack' && wasOnTop(a, b, facts))
    return anomaly(
      'order broken',
      fact`${told(a)} while ${text(b.output)}, which was put in later, lay on top of it.`,
    );
  const empty = takes.find((op) => op.output === null);
  if (empty !== undefined && puts.length > 0)
    return anomaly(
      'lost element',
      fact`${clientName(empty)} was told that there is nothing, while ${text(puts[0]!.input)} was in.`,
    );
  if (core.length === 2 && puts.length === 1 && wasFirst(puts[0]!, takes[0], facts)) {
    const [put, take] = [text(puts[0]!.input), told(takes[0]!)];
    return facts.model === 'stack'
      ? anomaly(
          'order broken',
          fact`${take} while ${put}, which was put in later, lay on top of it.`,
        )
      : anomaly(
          'order broken',
          fact`${take} while ${put}, which was put in first, was still there.`,
        );
  }
  if (takes.length > 0 && puts.length + takes.length === core.length) return notInOrder(order);
  const asked = core.find(({ f }) => f === 'contains');
  if (asked !== undefined && core.length === 2) return containsAnomaly(core, asked);
  if (core.length === 2) {
    const seen = lookAnomaly(a, b, facts.model);
    if (seen !== undefined) return seen;
  }
  const reads = core.filter(isOneOf(READS));
  if (core.length === 1 && facts.model === 'log' && isOneOf(['read', 'get'])(a))
    if (!Array.isArray(a.output) && typeof a.input !== 'number')
      return anomaly(
        'answer of the wrong shape',
        fact`${told(a)}, but a read of a log answers the list of its entries, [] when there are none.`,
      );
  if (core.length === 1 && reads.length === 1)
    return strangeElement(a, facts) ?? (facts.model === 'log' ? wrongPlace(a, facts) : undefined);
  if (core.length === 2 && reads.length === 2) return listsPart(a, b);
  return reads.length === 1 ? collectionAnomaly(core, reads[0]!, facts) : undefined;
}

/** Whether an element was in before another one was taken out, or before that one was put in. */
function wasFirst(put: Operation, take: Operation | undefined, facts: CoreFacts): boolean {
  if (take === undefined || before(put, take)) return take !== undefined;
  const sources = facts.model === 'queue' ? facts.sourcesOf(take) : [];
  return sources.length > 0 && sources.every((source) => before(put, source));
}

/** Whether what `later` took out had been put on top of what `take` had taken out before. */
function wasOnTop(take: Operation, later: Operation, facts: CoreFacts): boolean {
  const [below, ...others] = facts.sourcesOf(take);
  const [top, ...more] = facts.sourcesOf(later);
  if (below === undefined || top === undefined || others.length + more.length > 0) return false;
  return before(below, top) && before(top, take);
}

/** `contains` against one operation that had ended before it began. */
function containsAnomaly(core: readonly Operation[], asked: Operation): Anomaly | undefined {
  const other = core.find((op) => op !== asked)!;
  if (!before(other, asked) || !isOneOf([...PUTS, 'remove', 'delete'])(other)) return undefined;
  const element = text(other.input);
  return anomaly(
    asked.output === true ? 'resurrected element' : 'lost element',
    fact`${clientName(asked)} was told that ${element} is ${asked.output === true ? '' : 'not '}there after ${clientName(other)}'s ${other.f} of it had been acknowledged.`,
  );
}

/** A read of a collection with an element that nobody had put there. */
function strangeElement(read: Operation, facts: CoreFacts): Anomaly | undefined {
  const strange = facts.strangeIn(read);
  if (strange === undefined) return undefined;
  const { element, failed } = strange;
  return failed === undefined
    ? anomaly(
        'element out of nowhere',
        fact`${clientName(read)} read ${text(element)}, but nobody had put it there by then.`,
      )
    : anomaly(
        `read of a failed ${failed.f}`,
        fact`${clientName(read)} read ${text(element)}, but ${clientName(failed)}'s ${failed.f} of it had failed.`,
      );
}

/** A read of a log that shows entries turned round, or one more often than it was appended. */
function wrongPlace(read: Operation, facts: CoreFacts): Anomaly | undefined {
  const misplaced = facts.misplacedIn(read);
  if (misplaced === undefined) return undefined;
  if (misplaced.wrong === 'number') {
    const { element, times, puts } = misplaced;
    const often = (count: number): string => ['', 'once', 'twice'][count] ?? `${count} times`;
    return anomaly(
      'duplicated element',
      fact`${clientName(read)} read ${text(element)} ${often(times)}, but it was put there only ${often(puts.length)}.`,
    );
  }
  const { shownFirst, endedFirst } = misplaced;
  return anomaly(
    'order broken',
    fact`${clientName(read)} read ${text(shownFirst.input)} before ${text(endedFirst.input)}, whose ${endedFirst.f} had ended before that of ${text(shownFirst.input)} began.`,
  );
}

/** What was seen without being changed, against one change that had ended before: `peek` and `length`. */
function lookAnomaly(change: Operation, look: Operation, model: string): Anomaly | undefined {
  if (!before(change, look)) return undefined;
  const put = text(change.input);
  if (look.f === 'length')
    return anomaly(
      'lost element',
      fact`${clientName(look)} was told a length of ${text(look.output)} after ${clientName(change)}'s ${change.f} of ${put} had been acknowledged.`,
    );
  if (look.f !== 'peek' || !PUTS.includes(change.f)) return undefined;
  if (look.output === null)
    return anomaly(
      'lost element',
      fact`${clientName(look)} was told that there is nothing, while ${put} was in.`,
    );
  return anomaly(
    'order broken',
    model === 'stack'
      ? fact`${told(look)} while ${put}, which was put in later, lay on top of it.`
      : fact`${told(look)} while ${put}, which was put in first, was still there.`,
  );
}

/** Two reads of a log of which neither shows how the other begins, or the later one is the shorter. */
function listsPart(a: Operation, b: Operation): Anomaly | undefined {
  if (!Array.isArray(a.output) || !Array.isArray(b.output)) return undefined;
  const [x, y] = [a.output as unknown[], b.output as unknown[]];
  const part = x.findIndex((entry, at) => at < y.length && !same(entry, y[at]));
  if (part >= 0)
    return anomaly(
      'disagreeing reads',
      fact`at place ${part} ${clientName(a)} read ${text(x[part])} and ${clientName(b)} read ${text(y[part])}.`,
    );
  return before(a, b) && y.length < x.length
    ? anomaly(
        'lost element',
        fact`${clientName(b)} read ${y.length} entries after ${clientName(a)} had read ${x.length}.`,
      )
    : undefined;
}

/** A read that shows an element, and not the one whose adding had ended before that one began. */
function withoutTheEarlier(add: Operation, read: Operation, facts: CoreFacts): Anomaly | undefined {
  if (!Array.isArray(read.output) || !(PUTS.includes(add.f) || add.f === 'append'))
    return undefined;
  const later = (read.output as unknown[]).find((output) => {
    const sources = facts.sourcesOf({ ...read, output });
    return sources.length > 0 && sources.every((op) => before(add, op));
  });
  if (later === undefined) return undefined;
  return anomaly(
    'lost element',
    fact`${clientName(read)} read ${text(later)} without ${text(add.input)}, which had been put there first.`,
  );
}

/** One read of a whole collection, or of a counter, against changes that were acknowledged before it began. */
function collectionAnomaly(
  core: readonly Operation[],
  read: Operation,
  facts: CoreFacts,
): Anomaly | undefined {
  const changes = core.filter((op) => op !== read);
  const change = changes[0];
  if (change === undefined) return undefined;
  if (!changes.every((op) => before(op, read)))
    return changes.length === 1 ? withoutTheEarlier(change, read, facts) : undefined;
  if (facts.model === 'counter' && typeof read.output === 'number') {
    const sum = changes.reduce((total, op) => total + amountOf(op), 0);
    return read.output < sum && changes.every((op) => amountOf(op) > 0)
      ? anomaly(
          'lost increment',
          fact`${clientName(read)} read ${read.output}, but ${changes.length === 1 ? `a change of ${sum}` : `${changes.length} changes that add up to ${sum}`} had already been acknowledged.`,
        )
      : undefined;
  }
  if (changes.length > 1) return undefined;
  const elements = Array.isArray(read.output) ? read.output.map(text) : [];
  const element = text(change.input);
  const was = fact`after ${clientName(change)}'s ${change.f} of it had been acknowledged`;
  const adds = PUTS.includes(change.f) || change.f === 'append';
  if (adds && !elements.includes(element))
    return anomaly('lost element', fact`${clientName(read)} read without ${element} ${was}.`);
  if (!adds && elements.includes(element))
    return anomaly('resurrected element', fact`${clientName(read)} read ${element} ${was}.`);
  return undefined;
}

function lockAnomaly(core: readonly Operation[]): Anomaly | undefined {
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
        fact`${clientName(b)} got token ${b.output} after ${clientName(a)} had got ${a.output}.`,
      );
    if (typeof a.output === 'number' && a.output === b.output)
      return anomaly(
        'fencing token given twice',
        fact`${clientName(a)} and ${clientName(b)} both got ${a.output}.`,
      );
    if (clientName(a) === clientName(b))
      return anomaly(
        'lock taken twice',
        fact`${clientName(a)} acquired it and again, with no release that could lie between.`,
      );
    return anomaly(
      'lock held twice',
      fact`${clientName(a)} and ${clientName(b)} both acquired it, with no release of theirs that could lie between.`,
    );
  }
  if (acquires.length === 0 && releases.length > 0)
    return anomaly(
      'release of a lock that was not held',
      fact`${clientName(releases[0]!)} released it, but could not have been its holder.`,
    );
  return undefined;
}

function amountOf(op: Operation): number {
  const by = typeof op.input === 'number' ? op.input : 1;
  return op.f === 'decrement' || op.f === 'dec' ? -by : by;
}
