import type { Operation } from '../../history/history.ts';
import { fact } from '../verdict/fact.ts';
import { noWriteSucceeded } from '../verdict/untested.ts';
import { finding } from './finding.ts';
import { identityOf } from './identity.ts';
import { INITIAL_ELEMENTS, initialElementLost, listInitialElements } from './initial-elements.ts';
import { counted, idOf, listed, text } from './words.ts';
import {
  isFailed,
  isOk,
  precedes,
  type Finding,
  type Judgement,
  type Workload,
} from './workload.ts';

/** All that is known of one element. */
interface Element {
  readonly value: unknown;
  readonly adds: Operation[];
  isInitial: boolean;
  /** The first reads to show it, and the last one to begin. */
  firstSeen: Operation | undefined;
  lastSeen: Operation | undefined;
  /** Reads that showed it more than once. */
  repeated: number;
}

interface ReadSet {
  readonly op: Operation;
  readonly elements: ReadonlySet<string | number>;
}

/** How a fate is told: where elements are added, and where messages are sent. */
interface Nouns {
  readonly element: string;
  readonly added: string;
  readonly add: string;
  /** How to forbid stale reads, if there is a way. */
  readonly strict: string;
}

/**
 * A set that only grows and that may show an element late, but must keep it: lost is what was acknowledged (or seen) and then
 * missing from a read that began later, and from every read after that. Missing for a while is stale, which is told.
 */
export const setFull: Workload = {
  name: 'set-full',
  functions: ['add', 'read'],
  initial: INITIAL_ELEMENTS,
  complaint: complaintOfRead,
  judge: (operations, options) =>
    judgeSet(operations, listInitialElements(options), 'add', {
      element: 'element',
      added: 'added',
      add: 'add',
      strict: ' -c linearizable forbids that.',
    }),
};

/** The same for messages: each acknowledged one is in every read from some read on. */
export const broadcast: Workload = {
  name: 'broadcast',
  functions: ['broadcast', 'read'],
  initial: INITIAL_ELEMENTS,
  complaint: complaintOfRead,
  judge: (operations, options) =>
    judgeSet(operations, listInitialElements(options), 'broadcast', {
      element: 'message',
      added: 'broadcast',
      add: 'broadcast',
      strict: '',
    }),
};

function complaintOfRead(op: Operation): string | undefined {
  return op.f !== 'read' || !isOk(op) || op.output === null || Array.isArray(op.output)
    ? undefined
    : 'a read answers the list of all elements';
}

function judgeSet(
  operations: readonly Operation[],
  initial: readonly unknown[],
  add: string,
  nouns: Nouns,
): Judgement {
  const reads = operations
    .filter((op) => op.f !== add && isOk(op))
    .map((op): ReadSet => ({
      op,
      elements: new Set(((op.output ?? []) as readonly unknown[]).map(identityOf)),
    }));
  const elements = elementsOf(operations, initial, add, reads);
  const findings: Finding[] = [];
  const stale: { element: Element; read: Operation }[] = [];
  const unread: Element[] = [];
  const recovered: Element[] = [];
  let stable = 0;
  const latestFirst = reads.toSorted((a, b) => b.op.invoke - a.op.invoke);
  for (const [id, element] of elements) {
    const added = element.adds.filter((op) => !isFailed(op));
    const { firstSeen, isInitial } = element;
    if (!isInitial && firstSeen !== undefined && added.every((op) => precedes(firstSeen, op))) {
      findings.push(fromNowhere(element, nouns));
      continue;
    }
    const known = knownSince(element);
    if (known === undefined) continue;
    if (!isInitial && firstSeen !== undefined && !added.some(isOk)) recovered.push(element);
    const missing = latestFirst.find(
      ({ op, elements: seen }) => op.invoke < known || !seen.has(id),
    )?.op;
    const absent = missing !== undefined && missing.invoke > known ? missing : undefined;
    const lastSeen = element.lastSeen?.invoke ?? -1;
    if (absent === undefined) {
      if (element.lastSeen === undefined) unread.push(element);
      else if (!isInitial || added.length > 0) stable++;
    } else if (absent.invoke > lastSeen) findings.push(lost(element, absent, nouns));
    else {
      stable++;
      stale.push({ element, read: absent });
    }
  }
  const repeated = [...elements.values()].filter((element) => element.repeated > 0);
  const notes: string[] = [];
  if (stale.length > 0) {
    const [{ element, read }] = stale as [(typeof stale)[number]];
    notes.push(
      `Stale: ${listed(stale.map((one) => one.element.value))} ${stale.length === 1 ? 'was' : 'were'} missing for a while; ` +
        `${idOf(read)} did not show ${text(element.value)}, which was known before it began.${nouns.strict}`,
    );
  }
  if (recovered.length > 0)
    notes.push(
      `${listed(recovered.map(({ value }) => value))} appeared although the ${nouns.add} got no answer.`,
    );
  if (repeated.length > 0)
    notes.push(
      `${listed(repeated.map(({ value }) => value))} appeared more than once in one read.`,
    );
  if (unread.length > 0)
    notes.push(
      `No read began after ${listed(unread.map(({ value }) => value))} ${unread.length === 1 ? 'was' : 'were'} ${nouns.added}, so nobody knows whether ${unread.length === 1 ? 'it is' : 'they are'} there.`,
    );
  const attempts = operations.filter(({ f }) => f === add);
  return {
    procedure: `${counted(elements.size, nouns.element)} followed through ${counted(reads.length, 'read')}`,
    findings,
    notes,
    undecided: undecidedBy(reads, elements, stable),
    untested:
      attempts.some(isOk) || recovered.length > 0
        ? undefined
        : noWriteSucceeded(attempts.length, add),
  };
}

function undecidedBy(
  reads: readonly ReadSet[],
  elements: ReadonlyMap<unknown, Element>,
  stable: number,
): string | undefined {
  if (reads.length === 0) return 'nothing was ever read';
  const acknowledged = [...elements.values()].some(({ adds }) => adds.some(isOk));
  return stable === 0 && acknowledged ? 'no read began after anything was acknowledged' : undefined;
}

function elementsOf(
  operations: readonly Operation[],
  initial: readonly unknown[],
  add: string,
  reads: readonly ReadSet[],
): Map<string | number, Element> {
  const elements = new Map<string | number, Element>();
  const elementFor = (value: unknown): Element => {
    const id = identityOf(value);
    const known = elements.get(id);
    if (known !== undefined) return known;
    const element: Element = {
      value,
      adds: [],
      isInitial: false,
      firstSeen: undefined,
      lastSeen: undefined,
      repeated: 0,
    };
    elements.set(id, element);
    return element;
  };
  for (const value of initial) elementFor(value).isInitial = true;
  for (const op of operations) if (op.f === add) elementFor(op.input).adds.push(op);
  for (const { op, elements: distinct } of reads) {
    const shown = (op.output ?? []) as readonly unknown[];
    const once = shown.length === distinct.size ? undefined : new Set<unknown>();
    for (const value of shown) {
      const element = elementFor(value);
      if (element.firstSeen === undefined || op.complete < element.firstSeen.complete)
        element.firstSeen = op;
      if (element.lastSeen === undefined || op.invoke > element.lastSeen.invoke)
        element.lastSeen = op;
      if (once?.has(element) === true) element.repeated++;
      once?.add(element);
    }
  }
  return elements;
}

/** When an element is there for certain: from the answer to its add, or to the first read that shows it. */
function knownSince({ adds, firstSeen, isInitial }: Element): number | undefined {
  if (isInitial) return -1;
  const since = Math.min(
    ...adds.filter(isOk).map((op) => op.complete),
    firstSeen?.complete ?? Infinity,
  );
  return since === Infinity ? undefined : since;
}

function fromNowhere({ value, adds, firstSeen }: Element, nouns: Nouns): Finding {
  const read = firstSeen!;
  const later = adds.find((op) => !isFailed(op));
  if (later !== undefined)
    return finding(
      'unexpected',
      [read.index, later.index],
      fact`${idOf(read)} shows ${text(value)}, but it ended before the ${nouns.add} (${idOf(later)}) began.`,
    );
  const [failed] = adds;
  return finding(
    failed === undefined ? 'unexpected' : 'failed, yet there',
    [...(failed === undefined ? [] : [failed.index]), read.index].sort((a, b) => a - b),
    failed === undefined
      ? fact`${idOf(read)} shows ${text(value)}, which nobody ${nouns.added}.`
      : fact`${idOf(read)} shows ${text(value)}, but its ${nouns.add} (${idOf(failed)}) had failed.`,
  );
}

function lost(
  { value, adds, lastSeen, isInitial }: Element,
  absent: Operation,
  nouns: Nouns,
): Finding {
  if (isInitial) return initialElementLost(value, absent);
  const add = adds.find(isOk);
  const known =
    add === undefined
      ? `${text(value)} was seen (${idOf(lastSeen!)})`
      : `${text(value)} was ${nouns.added} and acknowledged (${idOf(add)})`;
  const seen =
    lastSeen === undefined
      ? 'No read shows it.'
      : `${idOf(lastSeen)} was the last to show it; no read that began later does.`;
  const shown = [add, lastSeen, absent].flatMap((op) => (op === undefined ? [] : [op.index]));
  return finding(
    'lost',
    [...new Set(shown)].sort((a, b) => a - b),
    fact`${known}, but is missing from ${idOf(absent)}, which began later.`,
    [seen],
  );
}
