import type { Call } from '../../sim/index.ts';
import type { Baseline } from '../auto/baseline.ts';

/** The purpose of a call for its caller, which decides the faults that matter most at it. */
export interface CallRole {
  /** It has a side effect. In a transaction, only the commit has one. */
  readonly isWrite: boolean;
  /** It keeps the connection alive or sets it up, and carries none of the service's data. */
  readonly isHousekeeping: boolean;
  /** It delivers work: a push, or a call that blocks until there is something to return. */
  readonly isWaiting: boolean;
  /** The caller continues with a write. */
  readonly leadsToWrite: boolean;
  /** It is a write, and the caller continues with a write to another dependency. */
  readonly isFirstOfTwoWrites: boolean;
  readonly isSecondOfTwoWrites: boolean;
}

/** A server that takes this long is waiting for something, since its work takes almost no time. */
const MIN_WAIT_US = 50_000;
/** A call that is sent this soon after a response is taken to continue the same task. */
const MAX_CONTINUATION_US = 1_000;
const MAX_CHAIN_LENGTH = 12;

/** Returns the node that opened the connection. */
export function getCaller({ kind, from, to }: Call): number {
  return kind === 'push' ? to : from;
}

export function getCallee({ kind, from, to }: Call): number {
  return kind === 'push' ? from : to;
}

/** Returns the request or message that led to a call, through any number of services. */
export function findRoot(call: Call): Call {
  let root = call;
  while (root.parent !== null) root = root.parent;
  return root;
}

export function findCallRoles({ calls, nodes }: Baseline): Map<Call, CallRole> {
  const writes = new Set(calls.filter(hasSideEffect));
  const successors = findSuccessors(calls);
  const isWaiting = (call: Call): boolean =>
    call.kind === 'push' ||
    (call.expectsResponse &&
      nodes[call.to]!.role === 'server' &&
      call.delivered !== null &&
      (call.answered?.atUs ?? Infinity) - call.delivered.atUs >= MIN_WAIT_US);
  const secondWrites = new Set<Call>();
  const roles = new Map<Call, CallRole>();
  for (const call of calls) {
    const laterWrites: Call[] = [];
    let next = successors.get(call);
    for (let length = 0; next !== undefined && length < MAX_CHAIN_LENGTH; length += 1) {
      if (isWaiting(next)) break;
      if (writes.has(next)) laterWrites.push(next);
      next = successors.get(next);
    }
    const [nextWrite] = laterWrites;
    const isFirstOfTwoWrites =
      writes.has(call) &&
      nextWrite !== undefined &&
      nodes[nextWrite.to]!.service !== nodes[call.to]!.service;
    if (isFirstOfTwoWrites) secondWrites.add(nextWrite);
    roles.set(call, {
      isWrite: writes.has(call),
      isHousekeeping: call.routine !== null,
      isWaiting: isWaiting(call),
      leadsToWrite: nextWrite !== undefined,
      isFirstOfTwoWrites,
      isSecondOfTwoWrites: secondWrites.has(call),
    });
  }
  return roles;
}

/** This only ranks the plan, so an unknown effect can safely count as a write. */
function hasSideEffect(call: Call): boolean {
  const { effect, intake, transaction } = call;
  if (transaction !== null && transaction.end !== call) return false;
  return effect === 'write' || effect === 'unknown' || intake?.step === 'subscribe';
}

/** Maps each call to the next call of the same task, as far as a log of the traffic shows it. */
function findSuccessors(calls: readonly Call[]): Map<Call, Call> {
  const successors = new Map<Call, Call>();
  const lastChildren = new Map<Call, Call>();
  for (const [index, call] of calls.entries()) {
    const { parent } = call;
    if (parent !== null) {
      const previous = lastChildren.get(parent);
      if (previous !== undefined) successors.set(previous, call);
      lastChildren.set(parent, call);
    }
    // A sibling that comes later replaces this guess.
    const next = findNextInTime(calls, index);
    if (next !== undefined && (parent === null || next.parent === null)) successors.set(call, next);
  }
  return successors;
}

function findNextInTime(calls: readonly Call[], index: number): Call | undefined {
  const call = calls[index]!;
  const done = call.kind === 'push' ? call.read : call.expectsResponse ? call.received : call.sent;
  if (done === null) return undefined;
  for (let later = index + 1; later < calls.length; later += 1) {
    const next = calls[later]!;
    if (next.sent.atUs > done.atUs + MAX_CONTINUATION_US) break;
    if (next.from === getCaller(call) && next.sent.event >= done.event) return next;
  }
  return undefined;
}
