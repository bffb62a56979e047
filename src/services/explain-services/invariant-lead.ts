import { listFactValues } from '../../util/index.ts';
import { type PropertyResult } from '../../scenario/index.ts';
import { matchRoute } from '../../services/servers/index.ts';
import { type Call } from '../../sim/index.ts';
import { extractClues, mentions, selectClues, type Clue } from './clues.ts';
import type { Lead } from './lead.ts';
import { getEndEvent, hasFailed, isMessage, type RunRecord } from './run-record.ts';
import { findInvariantRun, type CheckRead } from '../invariants/run-state.ts';
import { getRequestText } from '../../report/text/request-text.ts';

const MAX_LEAD_CALLS = 2;
/** If no more responses have the value, all are shown, because any of them may be the wrong one. */
const MAX_CANDIDATES = 4;
/** A result with more values is a list to search, and not the row that is wrong. */
const MAX_ROW_CLUES = 6;
const QUERIES = ['sql', 'redis', 'mongodb'];
const MOCK_READERS = ['requests', 'effects', 'messages'];

/** An invariant, a rule or a test's assertion is known only by its message and what it read. */
export function findInvariantLead(
  run: RunRecord,
  property: PropertyResult,
  endEvent: number,
): Lead {
  const message = findDifference(
    property.evidence?.assertion?.message ?? listFactValues(property.anomaly ?? []).join('; '),
  );
  const outcome = findInvariantRun(run.simulation)?.outcomes.get(property.name);
  const named = selectClues(run.calls, extractClues(message));
  const requests = run.calls.filter(
    ({ kind, sent }) => kind === 'request' && sent.event <= endEvent,
  );
  if (outcome === undefined) {
    const last =
      named.length > 0 ? [] : requests.filter(({ from }) => run.isClient(from)).slice(-1);
    return { calls: last, reads: last, clues: named, nodes: [], endEvent };
  }
  const queries = listQueries(run, outcome.reads);
  const last = queries.at(-1);
  // If the invariant's own request failed, its message is that error and names no data.
  if (
    last !== undefined &&
    hasFailed(last) &&
    run.isService(last.to) &&
    Math.floor((last.http?.status ?? 0) / 100) !== 4
  )
    return { calls: [last], reads: [], clues: [], nodes: [last.to], endEvent };
  const clues = named.length > 0 ? named : findRowClues(run, property);
  const recorded = (names: readonly string[]): Call[] =>
    outcome.reads
      .filter(({ name }) => names.includes(name))
      .slice(-MAX_LEAD_CALLS)
      .flatMap((read) => listRecorded(run, requests, read));
  const effects = preferQuoted(recorded(MOCK_READERS), clues.length > 0 ? '' : message);
  const readsMock = outcome.reads.some(({ name }) => MOCK_READERS.includes(name));
  const lead = { calls: [], reads: queries, effects, clues, nodes: [], endEvent };
  // An invariant that sends a request and then reads a mock waits for the work that it ordered.
  if (readsMock && last?.effect === 'write' && clues.length === 0)
    return { ...lead, calls: [last], reads: [], effects: [], order: last };
  if (queries.length > 0 || readsMock) return lead;
  // The check read only the clients' responses.
  const responses = recorded(['responses']);
  const matching = responses.filter(
    (call) => clues.length > 0 && clues.every((clue) => mentions(call, clue)),
  );
  const failed = responses.filter(hasFailed);
  const disturbed = matching.filter((call) => run.getFlow(call).some(hasFailed));
  // A value that many responses have does not say which of them is wrong.
  const suspicious =
    matching.length > MAX_LEAD_CALLS && disturbed.length > 0 ? disturbed : matching;
  const calls =
    clues.length > 0 && suspicious.length <= MAX_CANDIDATES
      ? suspicious
      : (clues.length > 0 ? suspicious : failed).slice(0, MAX_LEAD_CALLS);
  const made =
    clues.length > 0
      ? []
      : responses.flatMap((call) =>
          run.getChildren(call).filter(({ effect }) => effect === 'write'),
        );
  return { ...lead, calls, reads: calls.filter((call) => !hasFailed(call)), effects: made };
}

/** Returns the check's own calls. A loop ends at the item that fails, so its last call stands for it. */
function listQueries(run: RunRecord, reads: readonly CheckRead[]): Call[] {
  const own = run.invariantCalls.filter(
    (call) => isMessage(call) && call.routine === null && run.isClient(call.from),
  );
  // Invariants run side by side, and each call returns as soon as its response has arrived.
  const calls = reads
    .filter(({ name }) => name !== 'responses' && !MOCK_READERS.includes(name))
    .flatMap(({ endEvent = 0 }) =>
      own
        .filter((call) => getEndEvent(call) <= endEvent)
        .sort((a, b) => getEndEvent(a) - getEndEvent(b))
        .slice(-1),
    );
  return calls.filter(
    (call) =>
      call === calls.findLast(({ to, pattern }) => to === call.to && pattern === call.pattern),
  );
}

/** Returns the calls that `responses`, `requests`, `effects` or `messages` listed. */
function listRecorded(
  run: RunRecord,
  requests: readonly Call[],
  { name, args }: CheckRead,
): Call[] {
  const [server, route = '*'] = (name === 'responses' ? [undefined, ...args] : args) as (
    | string
    | undefined
  )[];
  return requests.filter(({ from, to, text, routine, read }) => {
    const [method = '', path = ''] = text.split(/[ ?]/);
    const isOwn =
      server === undefined ? run.isClient(from) : run.nameOf(to) === server && read !== null;
    return (
      isOwn && routine === null && (route === '*' || matchRoute([route], method, path) !== null)
    );
  });
}

/** A message may quote only a part of a value, such as the time of a timestamp. */
function preferQuoted(calls: readonly Call[], message: string): readonly Call[] {
  const [part] = /\d[\d:-]{3,}\d/.exec(message) ?? [];
  const quoted =
    part === undefined ? [] : calls.filter((call) => getRequestText(call).includes(part));
  return quoted.length > 0 ? quoted : calls;
}

/** A query for violations returns the row that is wrong. */
function findRowClues(run: RunRecord, { evidence }: PropertyResult): Clue[] {
  const read = evidence?.assertion?.lastRead;
  if (read === undefined || read.isTruncated || !QUERIES.includes(read.name)) return [];
  const clues = extractClues(read.value);
  return clues.length > MAX_ROW_CLUES ? [] : selectClues(run.calls, clues);
}

/** Reduces the message of a failed comparison to the lines that the two values do not share. */
function findDifference(message: string): string {
  const lines = message.split('\n').map((line) => line.trim().replace(/,$/, ''));
  if (lines.length === 1) return message;
  const marked = lines.filter(
    (line) => /^[+-] /.test(line) && !/^\+ actual|^[+-] [A-Z]/.test(line),
  );
  const unique = lines.filter((line) => lines.indexOf(line) === lines.lastIndexOf(line));
  return (marked.length > 0 ? [lines[0], ...marked.map((line) => line.slice(1))] : unique).join(
    '\n',
  );
}
