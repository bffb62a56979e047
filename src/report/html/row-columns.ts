import { FILE_CHANGE } from '../../sim/index.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { toStoredPayload } from '../text/segment-text.ts';
import { Causes } from '../trace/causes.ts';
import type { RowColumns } from './report-data.ts';
import { createValueList, type ValueList } from './value-list.ts';

export interface CollectedRows {
  readonly rows: RowColumns;
  readonly payloads: ValueList;
  readonly dropped: Readonly<Record<number, string>>;
}

/**
 * Converts a trace of level `full` to columns and adds the cause of each row. `places` has either
 * one entry per row or none.
 */
export function collectRows(
  run: Pick<RecordedRun, 'result'>,
  places: ArrayLike<number>,
): CollectedRows {
  const { trace } = run.result;
  const count = trace.keptRows();
  const rows: RowColumns = {
    event: new Int32Array(count),
    timeUs: new Float64Array(count),
    kind: new Uint8Array(count),
    node: new Int16Array(count),
    peer: new Int16Array(count),
    a: new Int32Array(count),
    cause: new Int32Array(count),
    payload: new Int32Array(count),
    place: new Int32Array(count).fill(-1),
    draws: new Int32Array(count),
  };
  const payloads = new PayloadTable();
  const dropped: Record<number, string> = {};
  const causes = new Causes(run);
  for (let index = 0; index < count; index += 1) {
    const row = trace.row(index);
    rows.event[index] = row.event;
    rows.timeUs[index] = row.timeUs;
    rows.kind[index] = row.kind;
    rows.node[index] = row.node;
    rows.peer[index] = row.peer;
    rows.a[index] = row.a;
    rows.draws[index] = row.draws;
    // JSON would lose the `toString()` of a file change.
    rows.payload[index] = payloads.indexOf(
      row.kind === FILE_CHANGE ? String(row.payload) : row.payload,
    );
    if (row.dropped !== undefined) dropped[index] = row.dropped;
    rows.place[index] = places[index] ?? -1;
    rows.cause[index] = causes.findCause(index);
  }
  return { rows, payloads: createValueList(payloads.values), dropped };
}

/** Stores each payload object once and assigns it an index. */
class PayloadTable {
  readonly values: unknown[] = [];
  readonly #indexes = new Map<unknown, number>();

  indexOf(payload: unknown): number {
    if (payload === undefined || payload === null) return -1;
    const known = this.#indexes.get(payload);
    if (known !== undefined) return known;
    this.#indexes.set(payload, this.values.length);
    return this.values.push(toStoredPayload(payload)) - 1;
  }
}
