import type { Call, CallStage, Point } from '../../sim/index.ts';
import type { Baseline, BaselineNode } from '../auto/baseline.ts';
import type { FaultWindow } from '../auto/system-model.ts';
import { findCallRoles, getCallee, getCaller, type CallRole } from './call-roles.ts';

/** The calls that have the same caller and callee, pattern and source line. */
export interface CallSite extends CallRole {
  /** The same in every window. */
  readonly key: string;
  /** The occurrences to inject faults at, in order. They share the site's role. */
  readonly calls: readonly Call[];
  /** Every occurrence in the window. */
  readonly allCalls: readonly Call[];
  /** One of the replicas that opened the connection. */
  readonly caller: BaselineNode;
  readonly callee: BaselineNode;
  /** The kind of connection. Libraries wait for work on connections of their own. */
  readonly channel: string;
  /** The relative chance that a fault at this site reveals a bug. */
  readonly weight: number;
}

/** A push is a response without a request, so its only moment is that of a response. */
export function getTriggerStage({ kind }: Call, stage: CallStage): CallStage | null {
  if (kind !== 'push') return stage;
  return stage === 'answered' ? 'sent' : null;
}

/** Returns the time at which a call reaches a stage since the end of set-up, or null if never. */
export function getStageUs(baseline: Baseline, call: Call, stage: CallStage): number | null {
  const point: Point | null = call[stage];
  if (point === null) return null;
  const timeUs = point.atUs - baseline.originUs;
  const isSetup = timeUs === 0 && baseline.calls.indexOf(call) < baseline.setupCallCount;
  return timeUs < 0 || isSetup ? null : timeUs;
}

/** Lists the call sites that are active in the window, in the order of their first calls. */
export function listCallSites(baseline: Baseline, window: FaultWindow): CallSite[] {
  const { nodes } = baseline;
  const roles = findCallRoles(baseline);
  const isStartUp = createStartUpTest(baseline);
  const groups = new Map<string, Call[]>();
  for (const call of baseline.calls) {
    if (!isTarget(baseline, call) || !isInWindow(baseline, call, window)) continue;
    // Requests that share a line, such as a `commit` in a helper, continue in different ways.
    const { isWrite, isHousekeeping } = roles.get(call)!;
    const hasContext = isWrite || (call.site === null && !isHousekeeping);
    const context = hasContext ? call.parent?.pattern : undefined;
    const [from, to] = [nodes[call.from]!.service, nodes[call.to]!.service];
    const key = JSON.stringify([from, to, call.pattern, call.site, context]);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(call);
  }
  const rate = (call: Call): number => {
    const { isFirstOfTwoWrites, leadsToWrite, isWaiting } = roles.get(call)!;
    const traits = [
      !isStartUp(call),
      call.response?.isError !== true,
      isFirstOfTwoWrites,
      leadsToWrite,
      isWaiting,
    ];
    return traits.reduce((sum, has) => 2 * sum + Number(has), 0);
  };
  return [...groups].map(([key, all]) => {
    const best = all.reduce((max, call) => Math.max(max, rate(call)), 0);
    const calls = all.filter((call) => rate(call) === best);
    const call = calls[0]!;
    const role = roles.get(call)!;
    const [caller, callee] = [nodes[getCaller(call)]!, nodes[getCallee(call)]!];
    const channel = JSON.stringify([
      caller.service,
      callee.service,
      isStartUp(call) ? 'start-up' : role.isWaiting,
    ]);
    const isOneOff = all.length === 1 && call.parent === null && caller.role === 'service';
    const weight = getRoleWeight(role) * (isStartUp(call) ? 0.3 : isOneOff ? 0.5 : 1);
    return { ...role, key, calls, allCalls: all, caller, callee, channel, weight };
  });
}

function getRoleWeight({ isHousekeeping, isWrite, isWaiting, leadsToWrite }: CallRole): number {
  if (isHousekeeping) return 0.15;
  // A consumer that misses a reconnection stops silently, while a request fails and is noticed.
  if (isWaiting) return 1.3;
  if (isWrite) return 1;
  return leadsToWrite ? 0.8 : 0.6;
}

/** Faults affect the user's services and what they call, but not a client's own queries. */
function isTarget({ nodes }: Baseline, call: Call): boolean {
  const [caller, callee] = [nodes[getCaller(call)]!, nodes[getCallee(call)]!];
  if (caller === callee || callee.role === 'setup' || callee.role === 'client') return false;
  if (caller.role === 'client') return callee.role === 'service' && call.kind !== 'connect';
  return caller.role === 'service';
}

function isInWindow(baseline: Baseline, call: Call, { fromUs, untilUs }: FaultWindow): boolean {
  return (['sent', 'answered'] as const).some((stage) => {
    const timeUs = getStageUs(baseline, call, stage);
    return timeUs !== null && timeUs >= fromUs && timeUs < untilUs;
  });
}

/** Without a set-up phase, services start until the first client request that they do not refuse. */
export function createStartUpTest({
  calls,
  nodes,
  setupCallCount,
}: Baseline): (call: Call) => boolean {
  const isClient = (call: Call): boolean => nodes[getCaller(call)]!.role === 'client';
  const first = calls.find(
    (call) => isClient(call) && call.kind === 'request' && call.response?.isError !== true,
  );
  const readyUs = setupCallCount > 0 ? 0 : (first?.sent.atUs ?? 0);
  return (call) =>
    call.parent === null && !isClient(call) && (call.answered ?? call.sent).atUs <= readyUs;
}
