import type { Call, NodeId } from '../../sim/index.ts';
import type { Clue } from './clues.ts';
import type { Lead } from './lead.ts';
import { listSubscriptions } from './service-history.ts';
import { getEndEvent, hasFailed, isMessage, isUnanswered, type RunRecord } from './run-record.ts';
import { listWorkSources } from '../fault-tolerance/work-sources.ts';

/** A service that takes jobs or messages from a server. */
export interface Worker {
  readonly node: NodeId;
  /** It is down, or has not asked for work since the value was last mentioned. */
  readonly hasStopped: boolean;
}

const MAX_WORKERS = 2;
/** A worker that takes work this long after a value has moved on from it. */
const MOVED_ON_US = 1_000_000;
const MAX_CALLS_AFTER_LOSS = 5;

/** Returns the workers on which the violation depends. */
export function findWorkers(run: RunRecord, lead: Lead, trail: readonly Call[]): Worker[] {
  const { order, nodes, clues, isAboutWorkers = false } = lead;
  if (isAboutWorkers) return nodes.map((node) => ({ node, hasStopped: true }));
  if (order !== undefined) return findHandlers(run, [order], []).filter((one) => one.hasStopped);
  // An error message or a name is not a job.
  const isJob = clues.some(({ value, label }) => label === undefined && !value.includes(' '));
  return isJob && nodes.length === 0 ? findHandlers(run, trail, clues) : [];
}

/** Returns the workers that never saw the value of `trail`, or stopped before they finished it. */
function findHandlers(run: RunRecord, trail: readonly Call[], clues: readonly Clue[]): Worker[] {
  const last = trail.findLast((call) => !run.isClient(call.from)) ?? trail.at(-1);
  if (last === undefined) return [];
  const workers = listConsumers(run).map((node) => ({
    node,
    hasStopped: !worksAfter(run, node, last.sent.atUs + MOVED_ON_US),
  }));
  // The text of a call is shortened, so only its bytes prove that it lacks the value.
  const hasSeenValue = (node: NodeId): boolean =>
    trail.some(({ from, to }) => from === node || to === node) ||
    clues.some(({ value, label }) => label === undefined && run.hasReceived(node, value));
  const handlers = workers.filter(({ node }) => hasSeenValue(node));
  if (handlers.length === 0) return workers.slice(0, MAX_WORKERS);
  const isFinished = last.kind === 'request' && last.received !== null && !hasFailed(last);
  return handlers
    .filter(({ node, hasStopped }) => hasStopped && (!isFinished || run.isDown(node)))
    .slice(0, MAX_WORKERS);
}

function listConsumers(run: RunRecord): NodeId[] {
  const getService = (node: NodeId): string => run.nameOf(node).replace(/\d+$/, '');
  const requests = run.calls.filter(({ kind }) => kind === 'request');
  const called = new Set([...new Set(requests.map(({ to }) => to))].map(getService));
  const services = [...run.activity.services.keys()];
  const uncalled = services.filter((node) => !called.has(getService(node)));
  return uncalled.length > 0
    ? uncalled
    : services.filter((node) => listPolls(run, node).length > 0);
}

/** Returns the calls with which a node asks for work. */
function listPolls({ simulation }: RunRecord, node: NodeId): Call[] {
  return listWorkSources(simulation, node).flatMap(({ calls }) => calls);
}

function worksAfter(run: RunRecord, node: NodeId, atUs: number): boolean {
  if (run.isDown(node)) return false;
  const polls = listPolls(run, node);
  const own = run.calls.filter((call) => call.from === node && call.kind === 'request');
  const pushes = run.calls.filter((call) => call.to === node && call.kind === 'push');
  return [...(polls.length > 0 ? polls : own), ...pushes].some(
    (call) => call.sent.atUs > atUs && !hasFailed(call),
  );
}

/** Returns how a worker came to a stop: its last request for work, and what failed from there on. */
export function listLastCalls(run: RunRecord, node: NodeId, endEvent: number): Call[] {
  const own = run.calls.filter(({ from, sent }) => from === node && sent.event <= endEvent);
  const isLost = (call: Call): boolean => isUnanswered(call) && getEndEvent(call) < Infinity;
  const polls = listPolls(run, node);
  const poll = (polls.length > 0 ? polls : listSubscriptions(run, node))
    // A subscription that the server refused does not replace the one before it.
    .filter(
      (call) =>
        call.sent.event <= endEvent && (call.intake?.step !== 'subscribe' || !hasFailed(call)),
    )
    .sort((a, b) => a.sent.event - b.sent.event)
    .at(-1);
  const first = poll ?? own.findLast((call) => isMessage(call) && isLost(call));
  if (first === undefined) return [];
  const later = own.filter(
    (call) =>
      call !== first &&
      getEndEvent(call) >= first.sent.event &&
      (call.kind === 'connect'
        ? call.to === first.to && call.connection !== first.connection
        : run.isRealFailure(call) && getEndEvent(call) < Infinity),
  );
  // The failed attempts to connect are folded into one row.
  const attempts = later.filter((call) => call.kind === 'connect' && hasFailed(call));
  const others = later.filter((call) => call.kind !== 'connect' || !hasFailed(call));
  return [first, ...attempts, ...others.slice(0, MAX_CALLS_AFTER_LOSS)];
}
