import {
  getFaultDefinition,
  hasTrait,
  type Call,
  type FaultReport,
  type NodeId,
} from '../../sim/index.ts';
import { findDroppingFaults, type FaultSpan } from '../../report/trace/fault-spans.ts';
import { getEndEvent, hasFailed, type IndexedRow, type RunRecord } from './run-record.ts';

/** A call that takes longer than this was held up by something. */
const SLOW_US = 100_000;
const LOCAL_KINDS = ['dns-failure', 'drop-connection'];

export function getReport({ result }: RunRecord, { fault }: FaultSpan): FaultReport {
  return result.faults.find(({ id }) => id === fault.id)!;
}

export function listEffectiveFaults(run: RunRecord): FaultSpan[] {
  return run.spans.faults.filter((span) => getReport(run, span).effect > 0);
}

/** Returns the faults that hit the call's connection, dropped its packets or stopped one end. */
export function listFaultsOfCall(run: RunRecord, call: Call): FaultSpan[] {
  const dropping = run.listDrops(call).flatMap((row) => findDroppingFaults(run.spans, row));
  if (!hasFailed(call)) return [...new Set(dropping)];
  const ends = [call.from, call.to];
  const endEvent = getEndEvent(call);
  const opened = run.getConnect(call.connection)?.sent.event ?? call.sent.event;
  const isLost = call.received === null || call.kind === 'connect';
  const breaking = listEffectiveFaults(run).filter((span) => {
    if (span.startEvent > endEvent) return false;
    const { kind, targets, connections } = getReport(run, span);
    if (!isLost)
      return (
        kind === 'error-responses' &&
        targets.includes(run.nameOf(call.to)) &&
        (span.endEvent ?? Infinity) >= call.answered!.event
      );
    if (connections !== undefined)
      return connections.some(({ connection }) => connection === call.connection);
    const isOnEnd = ends.some((node) => targets.includes(run.nameOf(node)));
    return kind === 'reset-connections' && isOnEnd && span.startEvent >= opened;
  });
  const exits = run.spans.nodes
    .filter(({ kind, node }) => isLost && kind === 'down' && ends.includes(node))
    .filter(({ startEvent, endEvent: up }) => startEvent <= endEvent && (up ?? Infinity) >= opened)
    .slice(0, 1)
    .flatMap(({ startRow }) => {
      const row = run.processRows.find(({ index }) => index === startRow);
      return (row && findFaultOfExit(run, row)) ?? [];
    });
  return [...new Set([...breaking.slice(0, 1), ...exits, ...dropping])];
}

/** Returns the faults that broke the connection of a call, even after the call had succeeded. */
export function listFaultsOfConnection(run: RunRecord, call: Call): FaultSpan[] {
  return listFaultsOfCall(run, { ...call, received: null });
}

/** Returns the faults that can affect a node without failing a call, such as a step of its clock. */
export function listLocalFaults(run: RunRecord, node: NodeId): FaultSpan[] {
  const isLocal = (kind: FaultReport['kind']): boolean =>
    ['clock', 'disk'].includes(getFaultDefinition(kind).on) ||
    hasTrait(kind, 'sends-sigterm') ||
    LOCAL_KINDS.includes(kind);
  return listEffectiveFaults(run).filter(
    ({ fault, targets }) => isLocal(fault.action.kind) && targets.includes(run.nameOf(node)),
  );
}

/** Returns the faults that were active on either end while a call took long. */
export function listSlowingFaults(run: RunRecord, call: Call): FaultSpan[] {
  if (call.received === null || call.received.atUs - call.sent.atUs < SLOW_US) return [];
  const names = [call.from, call.to].map((node) => run.nameOf(node));
  return listEffectiveFaults(run).filter(
    ({ fault, targets, startEvent, endEvent }) =>
      /^(?:pause|clog|slow-|jitter)/.test(fault.action.kind) &&
      targets.some((target) => names.includes(target)) &&
      startEvent <= call.received!.event &&
      (endEvent ?? Infinity) >= call.sent.event,
  );
}

/** Whether the fault sends SIGTERM, so that the process ends later and on its own terms. */
export function isShutdown(span: FaultSpan): boolean {
  return hasTrait(span.fault.action, 'sends-sigterm');
}

/** Returns the fault that killed or stopped a process, or undefined if it ended by itself. */
export function findFaultOfExit(run: RunRecord, exit: IndexedRow): FaultSpan | undefined {
  const isOwnExit = run.activity.services
    .get(exit.node)
    ?.exits.some(({ event }) => event === exit.event);
  if (isOwnExit === true) return undefined;
  return listEffectiveFaults(run).findLast(
    ({ fault, targets, startRow, endEvent }) =>
      getFaultDefinition(fault.action.kind).takesDown === true &&
      targets.includes(run.nameOf(exit.node)) &&
      startRow <= exit.index &&
      (endEvent ?? Infinity) >= exit.event,
  );
}
