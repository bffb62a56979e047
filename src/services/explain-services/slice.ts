import { isWrite, type Call, type NodeId } from '../../sim/index.ts';
import {
  extractUniqueIds,
  getResponseText,
  isIdentifier,
  mentions,
  mentionsInRequest,
  type Clue,
} from './clues.ts';
import { changesData, DataFlow, hasTakenEffect } from './data-flow.ts';
import type { Lead } from './lead.ts';
import { getRoot, isMessage, type RunRecord } from './run-record.ts';
import { findWorkers, type Worker } from './workers.ts';
import { getRequestText } from '../../report/text/request-text.ts';

/** The part of a run that has a path to the violation. All lists are in the order of the run. */
export interface Slice {
  readonly run: RunRecord;
  readonly lead: Lead;
  readonly data: DataFlow;
  /** The calls that were sent before the violation. */
  readonly earlier: readonly Call[];
  readonly clues: readonly Clue[];
  /** The calls that carried the lead's values. */
  readonly trail: readonly Call[];
  /** The calls that fetched the rows and keys on which the check failed. */
  readonly reads: readonly Call[];
  /** The attempts to write those rows and keys, and the requests to mocks that the check read. */
  readonly writes: readonly Call[];
  /** The calls of the few requests that the violation singles out. */
  readonly focus: readonly Call[];
  /** The calls of all requests and transactions above. */
  readonly calls: readonly Call[];
  /** The workers that should have handled the value, but have stopped or never saw it. */
  readonly workers: readonly Worker[];
  /** The services whose own state is in question, because stored data does not explain them. */
  readonly suspects: readonly NodeId[];
}

/** Bounds the search for races, which compares each write with the others. */
const MAX_WRITES = 400;
/** A value that more requests share, such as the id of an account, singles none of them out. */
const MAX_FOCUS_REQUESTS = 3;
const MAX_DERIVED_MENTIONS = 30;

/** Walks backwards from the evidence: to the writes that it read, and to the requests behind them. */
export function findSlice(run: RunRecord, lead: Lead): Slice {
  const earlier = run.calls.filter(({ sent }) => sent.event <= lead.endEvent);
  const messages = earlier.filter(isMessage);
  const data = new DataFlow(run, messages);
  const named = findTrail(run, messages, lead.clues);
  const derived = findGeneratedId(messages, named, lead.clues);
  const clues = [...lead.clues, ...derived];
  const trail = inOrder([...named, ...findTrail(run, messages, derived)]);
  const toFlows = (calls: readonly Call[]): Call[] =>
    inOrder(calls.flatMap((call) => run.getFlow(call))).filter(
      ({ sent }) => sent.event <= lead.endEvent,
    );

  // A service that makes no calls keeps the data itself, and the path is the key.
  const leaves = toFlows(lead.reads).filter(
    (call) => isMessage(call) && run.getChildren(call).length === 0,
  );
  const reads = leaves.filter(({ effect, data }) => effect === 'read' && data.length > 0);
  const carried = new Set(toFlows(trail));
  const narrow = (all: readonly Call[]): readonly Call[] => {
    const own = all.filter((call) => carried.has(call));
    return own.length > 0 || clues.some(isIdentifier) ? own : all;
  };
  const stored = reads.flatMap((read) => {
    const all = data.listLastWrites(read);
    // Every write to a single key matters. A table or a URL holds other items too.
    return read.protocol !== 'http' &&
      read.data.every(({ table }) => table === null) &&
      !all.some((one) => carried.has(one))
      ? all
      : narrow(all);
  });
  const own = [
    ...trail,
    ...toFlows(
      lead.calls.filter((call) => lead.operations !== undefined || lead.reads.includes(call)),
    ),
  ];
  const isStore = (call: Call): boolean => changesData(call) && run.getChildren(call).length === 0;
  const writes = inOrder([...stored, ...narrow(lead.effects ?? []), ...own.filter(isStore)]).slice(
    -MAX_WRITES,
  );
  // A cached copy is wrong if its source has changed since.
  const sources = stored
    .filter(hasTakenEffect)
    .slice(-1)
    .flatMap((copy) => data.listReliedOn(copy).filter(({ to }) => to !== copy.to))
    .flatMap((read) => data.listWrites(read).slice(-1));

  const isFew = (calls: readonly Call[]): boolean =>
    new Set(calls.map(getRoot).filter(({ from }) => run.isClient(from))).size <= MAX_FOCUS_REQUESTS;
  const focus = toFlows([
    ...lead.calls,
    ...(isFew(trail) ? trail : []),
    ...(stored.length <= MAX_FOCUS_REQUESTS ? stored : []),
    ...sources,
  ]);
  const workers = findWorkers(run, lead, isFew(trail) ? trail : []);
  const suspects = [
    ...lead.nodes,
    ...(lead.deadNode === undefined ? [] : [lead.deadNode]),
    ...workers.filter(({ hasStopped }) => hasStopped).map(({ node }) => node),
    ...leaves.map(({ to }) => to).filter((node) => run.isService(node)),
  ];
  const calls = inOrder([...focus, ...toFlows(writes)]);
  return {
    run,
    lead,
    data,
    earlier,
    clues,
    trail,
    reads,
    writes,
    focus,
    calls,
    workers,
    suspects: [...new Set(suspects)],
  };
}

export function inOrder(calls: readonly Call[]): Call[] {
  return [...new Set(calls)].sort(
    (a, b) => a.sent.event - b.sent.event || a.indexOnConnection - b.indexOnConnection,
  );
}

/** Returns the calls that mention the most clues, except for requests that merely list them. */
function findTrail(run: RunRecord, messages: readonly Call[], clues: readonly Clue[]): Call[] {
  const counts = messages.map((call) => clues.filter((clue) => mentions(call, clue)).length);
  const best = counts.reduce((a, b) => Math.max(a, b), 1);
  const found = messages.filter((_, index) => counts[index] === best);
  return found.filter(
    (call) =>
      getRoot(call) === getRoot(found[0]!) ||
      !run.isClient(getRoot(call).from) ||
      (clues.some((clue) => mentionsInRequest(call, clue)) &&
        run.getFlow(call).some(({ effect }) => effect !== 'read' && effect !== 'none')) ||
      (call.pattern === found[0]!.pattern &&
        call.response?.text === found[0]!.response?.text &&
        isWrite(call)),
  );
}

/** Finds an id that a write generated for the value, such as the id of its job. */
function findGeneratedId(
  messages: readonly Call[],
  trail: readonly Call[],
  [clue]: readonly Clue[],
): Clue[] {
  if (clue === undefined || !isIdentifier(clue) || trail.length > MAX_DERIVED_MENTIONS) return [];
  const texts = trail
    .filter(isWrite)
    .map((call) => `${getRequestText(call)} ${getResponseText(call)}`);
  const id = extractUniqueIds(texts.join('\n')).find((one) => {
    // A delayed call can return an id that was created after the call had been sent.
    const getMentionEvent = (call: Call): number =>
      (mentionsInRequest(call, one) ? call.sent : (call.answered ?? call.sent)).event;
    const found = messages
      .filter((call) => mentions(call, one))
      .sort((a, b) => getMentionEvent(a) - getMentionEvent(b));
    const isNew = one.value !== clue.value && trail.includes(found[0]!);
    // A session token or a worker's id also occurs in the calls for other values.
    const others = found.filter((call) => !trail.includes(call));
    const isOwn = others.every((call) => call.pattern !== found[0]!.pattern);
    return isNew && isOwn && others.length > 0 && found.length <= MAX_DERIVED_MENTIONS;
  });
  return id === undefined ? [] : [id];
}
