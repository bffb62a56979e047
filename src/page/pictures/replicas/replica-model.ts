import { isSameJson } from '../../../history/index.ts';
import { LOG_FIELD } from '../../../protocols/index.ts';
import { Kind } from '../../../sim/index.ts';
import { isRecord } from '../../../util/index.ts';
import type { FaultData, OperationData } from '../../../report/html/report-data.ts';
import type { Fields } from '../../../report/html/state-delta.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { getWritten, listWrites } from '../../model/orders/reads-from.ts';
import { t } from '../../texts/translate.ts';
import type { Result } from '../event-kinds.ts';
import { listWithResult } from '../history/operations.ts';
import { readRole } from '../load/node-role.ts';
import { readPoints } from '../load/traffic.ts';
import { hasHappened, type Cursor } from '../../model/cursor.ts';

export interface ReplicaState {
  readonly node: number;
  readonly role: string;
  /** The values that a read would return, by key. Null if the server is down or stores none. */
  readonly values: Fields | null;
  /** The writes that it has received, including those that it does not show yet. */
  readonly log: readonly string[];
  /** The number of writes that it hides until they are acknowledged. */
  readonly hiddenWrites: number;
  /** The number of acknowledged writes that it does not show, if the monitor measures that. */
  readonly lag: number | null;
}

export const LAG_SERIES = 'replica lag in writes';

export function readReplicas(run: OpenRun, cursor: Cursor): ReplicaState[] {
  const { nodes, series } = run.model.data.head;
  const lags = series?.find(({ name }) => name === LAG_SERIES)?.nodes;
  return nodes.flatMap(({ kind }, node) => {
    if (kind !== 'server') return [];
    const { look, fields } = run.states.at(node, cursor.row);
    // Servers without a log list their keys directly.
    const values = look.role === 'region' || look.role === 'server' ? fields : fields['values'];
    const points = lags?.find((lag) => lag.node === node)?.points;
    return {
      node,
      role: readRole(run, node, cursor),
      values: isRecord(values) ? values : null,
      log: (fields[LOG_FIELD] ?? []) as readonly string[],
      hiddenWrites: Number(fields['hiddenWrites'] ?? 0),
      lag: points === undefined ? null : readPoints(points, cursor.timeUs),
    };
  });
}

/** Leaves out the reads that the simulator sends after the workload, as the metrics do. */
export function listWorkload({ model }: OpenRun): OperationData[] {
  const { operations, healUs } = model.data.head;
  return operations.filter(({ invokeUs }) => invokeUs! < (healUs ?? Infinity));
}

/** Returns the server whose response completed an operation, or -1. */
export function findResponder({ model }: OpenRun, { status, completeRow }: OperationData): number {
  const { cause, kind, node } = model.data.rows;
  const send = status === 'ok' ? cause[model.findEventStart(completeRow)]! : -1;
  return kind[send] === Kind.SEND ? node[send]! : -1;
}

/** Whether an acknowledged write started after the write of this value had ended. */
export function isOutdated(
  key: string,
  value: unknown,
  operations: readonly OperationData[],
): boolean {
  const writes = listWrites(key, operations);
  const writers = writes.filter((write) => isSameJson(getWritten(write), value));
  if (writers.length === 0 && value !== null) return false;
  const end = Math.max(...writers.map(({ complete }) => complete ?? Infinity));
  return writes.some(({ status, invoke }) => status === 'ok' && invoke > end);
}

/** Counts the results for the caption and the legend. The count restarts at the first fault. */
export function countResults(
  run: OpenRun,
  cursor: Cursor,
): { readonly isSinceFault: boolean; readonly counts: readonly (readonly [Result, string])[] } {
  const faultUs = findFirstFault(run)?.startUs ?? Infinity;
  const isSinceFault = faultUs <= cursor.timeUs;
  const workload = listWorkload(run);
  const ended = workload.filter(
    ({ completeUs, completeRow }) =>
      hasHappened(cursor, completeUs, completeRow) && (!isSinceFault || completeUs! >= faultUs),
  );
  const count = (result: Result): { count: number } => ({
    count: listWithResult(ended, result).length,
  });
  const counts: [Result, string][] = [['ok', t('{count} succeeded', count('ok'))]];
  if (hasMeasuredReads(workload))
    counts.push(['stale', t('{count} read stale data', count('stale'))]);
  counts.push(['failed', t('{count} failed', count('failed'))]);
  if (count('unknown').count > 0)
    counts.push(['unknown', t('{count} with unknown outcome', count('unknown'))]);
  return { isSinceFault, counts };
}

export function findFirstFault({ model }: OpenRun): FaultData | undefined {
  return model.data.head.faults
    .filter(({ startUs }) => startUs !== null)
    .sort((a, b) => a.startUs! - b.startUs!)[0];
}

/** Staleness is measured only for reads whose writer is known. */
export function hasMeasuredReads(operations: readonly OperationData[]): boolean {
  return operations.some(({ staleUs }) => staleUs !== undefined);
}
