import type { Operation } from '../../history/index.ts';
import { getOrCreate } from '../../util/index.ts';
import { fact } from '../verdict/fact.ts';
import { noWriteSucceeded } from '../verdict/untested.ts';
import { createFinding, listIndices } from './finding.ts';
import { toIdentity } from './identity.ts';
import {
  INITIAL_ELEMENTS,
  reportLostInitialElement,
  listInitialElements,
} from './initial-elements.ts';
import { describeStaleRead, findLastReads } from './last-reads.ts';
import { formatCount, formatId, formatList, formatValue } from './format.ts';
import {
  isFailed,
  isOk,
  precedes,
  type Finding,
  type WorkloadOptions,
  type WorkloadResult,
  type Workload,
} from './workload.ts';

/** The adds and reads of one element. */
interface Element {
  readonly value: unknown;
  readonly adds: Operation[];
  isInitial: boolean;
  /**
   * Among the reads that contain the element, `firstSeen` completed first and `lastSeen` started
   * last.
   */
  firstSeen: Operation | undefined;
  lastSeen: Operation | undefined;
  /** The number of times that a read returned a duplicate of the element. */
  repeated: number;
}

interface ReadSet {
  readonly op: Operation;
  readonly elements: ReadonlySet<string | number>;
}

/** The words that messages use, which differ between the set and broadcast workloads. */
interface Nouns {
  readonly element: string;
  readonly added: string;
  readonly add: string;
  /** A sentence that says how to forbid stale reads. Empty if there is no such option. */
  readonly strict: string;
}

/**
 * Jepsen's set-full workload: a grow-only set in which an element may become visible late, but must
 * then remain. An element is lost if it was acknowledged or read, and is then missing from a later
 * read and all reads after that. Unlike in Jepsen, it must also be in the final read of every
 * process. An element that is missing only temporarily is stale, which is reported as a note.
 */
export const setFull: Workload = {
  name: 'set-full',
  needsClients: true,
  functions: ['add', 'read'],
  initial: INITIAL_ELEMENTS,
  validate: validateRead,
  check: (operations, options) =>
    checkSet(operations, options, 'add', {
      element: 'element',
      added: 'added',
      add: 'add',
      strict: ' Use -c linearizable to treat this as a violation.',
    }),
};

/**
 * The set-full check applied to messages: each acknowledged message must eventually be in every
 * read.
 */
export const broadcast: Workload = {
  name: 'broadcast',
  needsClients: true,
  functions: ['broadcast', 'read'],
  initial: INITIAL_ELEMENTS,
  validate: validateRead,
  check: (operations, options) =>
    checkSet(operations, options, 'broadcast', {
      element: 'message',
      added: 'broadcast',
      add: 'broadcast',
      strict: '',
    }),
};

function validateRead(op: Operation): string | undefined {
  return op.f !== 'read' || !isOk(op) || op.output === null || Array.isArray(op.output)
    ? undefined
    : 'a list of all elements as the result of a read';
}

function checkSet(
  operations: readonly Operation[],
  options: WorkloadOptions,
  add: string,
  nouns: Nouns,
): WorkloadResult {
  const initial = listInitialElements(options);
  const reads = operations
    .filter((op) => op.f !== add && isOk(op))
    .map((op): ReadSet => ({
      op,
      elements: new Set(((op.output ?? []) as readonly unknown[]).map(toIdentity)),
    }));
  const elements = collectElements(operations, initial, add, reads);
  const findings: Finding[] = [];
  const stale: { element: Element; read: Operation }[] = [];
  const unread: Element[] = [];
  const recovered: Element[] = [];
  let stable = 0;
  const latestFirst = reads.toSorted((a, b) => b.op.invoke - a.op.invoke);
  const attempts = operations.filter(({ f }) => f === add);
  const sets = new Map(reads.map(({ op, elements: seen }) => [op, seen]));
  const lastReads = findLastReads(operations, [...sets.keys()], attempts.filter(isOk), options);
  let possibleViolation: string | undefined;
  for (const [id, element] of elements) {
    const added = element.adds.filter((op) => !isFailed(op));
    const { firstSeen, isInitial } = element;
    if (!isInitial && firstSeen !== undefined && added.every((op) => precedes(firstSeen, op))) {
      findings.push(reportUnexpected(element, nouns));
      continue;
    }
    const known = findPresentSince(element);
    if (known === undefined) continue;
    if (!isInitial && firstSeen !== undefined && !added.some(isOk)) recovered.push(element);
    const missing = latestFirst.find(
      ({ op, elements: seen }) => op.invoke < known || !seen.has(id),
    )?.op;
    const absent = missing !== undefined && missing.invoke > known ? missing : undefined;
    const lastSeen = element.lastSeen?.invoke ?? -1;
    const isStale = (read: Operation): boolean => read.invoke > known && !sets.get(read)!.has(id);
    const diverged = lastReads.final.find(isStale);
    if (absent === undefined) {
      if (element.lastSeen === undefined) unread.push(element);
      else if (!isInitial || added.length > 0) stable++;
    } else if (absent.invoke > lastSeen) findings.push(reportLost(element, absent, nouns));
    else if (diverged !== undefined) findings.push(reportDiverged(element, diverged, nouns));
    else {
      stable++;
      const early = lastReads.early.find(isStale);
      if (early === undefined) stale.push({ element, read: absent });
      else possibleViolation ??= describeStaleRead(early, `lacks ${formatValue(element.value)}`);
    }
  }
  const repeated = [...elements.values()].filter((element) => element.repeated > 0);
  const notes: string[] = [];
  if (stale.length > 0) {
    const [{ element, read }] = stale as [(typeof stale)[number]];
    notes.push(
      `Stale: ${formatList(stale.map((one) => one.element.value))} ${stale.length === 1 ? 'was' : 'were'} temporarily missing. ` +
        `${formatId(read)} did not return ${formatValue(element.value)}, which was present before it started.${nouns.strict}`,
    );
  }
  if (recovered.length > 0)
    notes.push(
      `${formatList(recovered.map(({ value }) => value))} appeared although the outcome of the ${nouns.add} was unknown.`,
    );
  if (repeated.length > 0)
    notes.push(
      `${formatList(repeated.map(({ value }) => value))} appeared more than once in one read.`,
    );
  if (unread.length > 0)
    notes.push(
      `No read started after ${formatList(unread.map(({ value }) => value))} ${unread.length === 1 ? 'was' : 'were'} ${nouns.added}, so ${unread.length === 1 ? 'it was' : 'they were'} not checked.`,
    );
  return {
    procedure: `tracking ${formatCount(elements.size, nouns.element)} across ${formatCount(reads.length, 'read')}`,
    findings,
    notes,
    possibleViolation,
    undecided: findInconclusiveReason(reads, elements, stable),
    untested:
      attempts.some(isOk) || recovered.length > 0
        ? undefined
        : noWriteSucceeded(attempts.length, add),
  };
}

function findInconclusiveReason(
  reads: readonly ReadSet[],
  elements: ReadonlyMap<unknown, Element>,
  stable: number,
): string | undefined {
  if (reads.length === 0) return 'no read succeeded';
  const acknowledged = [...elements.values()].some(({ adds }) => adds.some(isOk));
  return stable === 0 && acknowledged ? 'no read started after an acknowledged write' : undefined;
}

function collectElements(
  operations: readonly Operation[],
  initial: readonly unknown[],
  add: string,
  reads: readonly ReadSet[],
): Map<string | number, Element> {
  const elements = new Map<string | number, Element>();
  const elementFor = (value: unknown): Element => {
    const id = toIdentity(value);
    return getOrCreate(elements, id, () => ({
      value,
      adds: [],
      isInitial: false,
      firstSeen: undefined,
      lastSeen: undefined,
      repeated: 0,
    }));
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

/**
 * Returns the position from which an element must exist: the completion of its add, or of the first
 * read that contains it.
 */
function findPresentSince({ adds, firstSeen, isInitial }: Element): number | undefined {
  if (isInitial) return -1;
  const since = Math.min(
    ...adds.filter(isOk).map((op) => op.complete),
    firstSeen?.complete ?? Infinity,
  );
  return since === Infinity ? undefined : since;
}

function reportUnexpected({ value, adds, firstSeen }: Element, nouns: Nouns): Finding {
  const read = firstSeen!;
  const later = adds.find((op) => !isFailed(op));
  if (later !== undefined)
    return createFinding(
      'unexpected',
      [read.index, later.index],
      fact`${formatId(read)} contains ${formatValue(value)}, but it completed before the ${nouns.add} (${formatId(later)}) started.`,
    );
  const [failed] = adds;
  return createFinding(
    failed === undefined ? 'unexpected' : 'failed, yet there',
    [...(failed === undefined ? [] : [failed.index]), read.index].sort((a, b) => a - b),
    failed === undefined
      ? fact`${formatId(read)} contains ${formatValue(value)}, which was never ${nouns.added}.`
      : fact`${formatId(read)} contains ${formatValue(value)}, but its ${nouns.add} (${formatId(failed)}) had failed.`,
  );
}

function reportDiverged(
  { value, adds, lastSeen }: Element,
  read: Operation,
  nouns: Nouns,
): Finding {
  return createFinding(
    'not converged',
    listIndices([adds.find(isOk), read, lastSeen]),
    fact`The ${nouns.element} ${formatValue(value)} is missing from ${formatId(read)}, the final read of process ${read.process}.`,
    [fact`It existed before that read started, and ${formatId(lastSeen!)} contains it.`],
  );
}

function reportLost(
  { value, adds, lastSeen, isInitial }: Element,
  absent: Operation,
  nouns: Nouns,
): Finding {
  if (isInitial) return reportLostInitialElement(value, absent);
  const add = adds.find(isOk);
  const known =
    add === undefined
      ? `${formatValue(value)} was read (${formatId(lastSeen!)})`
      : `${formatValue(value)} was ${nouns.added} and acknowledged (${formatId(add)})`;
  const seen =
    lastSeen === undefined
      ? 'No read contains it.'
      : `${formatId(lastSeen)} is the last read that contains it.`;
  const shown = [add, lastSeen, absent].flatMap((op) => (op === undefined ? [] : [op.index]));
  return createFinding(
    'lost',
    [...new Set(shown)].sort((a, b) => a - b),
    fact`${known}, but is missing from ${formatId(absent)}, which started later.`,
    [seen],
  );
}
