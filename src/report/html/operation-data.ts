import { assignLanes, STATUS_NAMES, type History } from '../../history/index.ts';
import { listMeasuredReads, type PartitionedRequest } from '../../scenario/index.ts';
import type { Trace } from '../../sim/index.ts';
import { findOperationRows } from '../trace/operation-rows.ts';
import type { OperationData } from './report-data.ts';

/**
 * Lists the operations of a history. Given a trace, it adds their invocation and completion rows.
 */
export function collectOperations(
  history: History,
  trace: Trace | null,
  nodeOf: (process: number | string, index: number) => number,
  divided: ReadonlyMap<number, PartitionedRequest> = new Map(),
  isStore = false,
): OperationData[] {
  const reads = isStore ? listMeasuredReads(history) : [];
  const staleUs = new Map(reads.map(({ read, stale }) => [read, stale?.ageUs ?? 0]));
  const rows = trace === null ? [] : findOperationRows(trace);
  const lanes = assignLanes(history.columns);
  return history.operations().map((operation): OperationData => {
    const { index, invokeTimeUs, completeTimeUs, complete } = operation;
    return {
      index,
      process: operation.process,
      ...(lanes[index] === 0 ? {} : { lane: lanes[index]! }),
      node: nodeOf(operation.process, index),
      f: operation.f,
      key: operation.key,
      input: operation.input,
      output: operation.output,
      status: STATUS_NAMES[history.columns.status[index]!]!,
      error: operation.error,
      invoke: operation.invoke,
      complete: complete === Infinity ? null : complete,
      invokeUs: Number.isNaN(invokeTimeUs) ? null : invokeTimeUs,
      completeUs: Number.isNaN(completeTimeUs) ? null : completeTimeUs,
      invokeRow: rows[index]?.invokeRow ?? -1,
      completeRow: rows[index]?.completeRow ?? -1,
      ...(Number.isNaN(staleUs.get(index) ?? NaN) ? {} : { staleUs: staleUs.get(index)! }),
      ...(divided.has(index) ? { divided: divided.get(index)! } : {}),
    };
  });
}
