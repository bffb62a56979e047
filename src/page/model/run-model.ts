// Overview: Derives what the report's views display from the raw data of a run, independent of the
// DOM. `RunModel` indexes the trace rows, `causality.ts` computes happens-before relations,
// `states.ts` rebuilds node states from deltas and keyframes, and `metrics.ts` bins operations over
// time. `manual-order.ts` checks an order that the user proposes.

import { firstAtLeast } from '../../util/index.ts';
import { Kind, type Message, type TraceRow } from '../../sim/index.ts';
import { describeRow } from '../../report/text/describe-row.ts';
import { isTransportDetail } from '../../report/text/transport-detail.ts';
import type { OperationData, RunData } from '../../report/html/report-data.ts';

/** The data of a run plus indexes derived from it. Rows are identified by their index. */
export class RunModel {
  readonly data: RunData;
  readonly names: readonly string[];
  readonly count: number;
  /** For each row, the previous row on the same node, or -1 if there is none. */
  readonly previous: Int32Array;
  readonly lastRowOfEvent: Int32Array;
  /** For each row, the operation that was invoked or completed there, or -1. */
  readonly operationOfRow: Int32Array;
  /** For each send row, the row of its last delivery or drop, or -1 if it is still in flight. */
  readonly outcomeRow: Int32Array;
  readonly duplicated: Uint8Array;
  /**
   * For each send row, 1 if it is a TCP control segment that was not dropped. These get no arrow.
   */
  readonly isSignal: Uint8Array;
  /** The 99th percentile of message latency. Slower messages are drawn thick. */
  readonly slowUs: number;
  /** The lower quartile of message latency, which faults hardly change. It is at least 100 µs. */
  readonly typicalLatencyUs: number;
  /** The end of the time axis: the end of the run or the latest timestamp, whichever is later. */
  readonly endUs: number;

  constructor(data: RunData) {
    this.data = data;
    this.names = data.head.nodes.map(({ name }) => name);
    const { rows } = data;
    this.count = rows.kind.length;
    this.previous = new Int32Array(this.count).fill(-1);
    this.lastRowOfEvent = new Int32Array(this.count);
    this.outcomeRow = new Int32Array(this.count).fill(-1);
    this.duplicated = new Uint8Array(this.count);
    this.operationOfRow = new Int32Array(this.count).fill(-1);
    this.#link();
    for (const { index, invokeRow, completeRow } of data.head.operations) {
      if (invokeRow >= 0) this.operationOfRow[invokeRow] = index;
      if (completeRow >= 0) this.operationOfRow[completeRow] = index;
    }
    this.isSignal = Uint8Array.from({ length: this.count }, (_, row) =>
      rows.kind[row] === Kind.SEND && this.#arrives(row) && isTransportDetail(this.row(row))
        ? 1
        : 0,
    );
    const latencies = this.#sampleLatenciesUs();
    this.slowUs =
      latencies.length < 20 ? Infinity : latencies[Math.floor(latencies.length * 0.99)]!;
    this.typicalLatencyUs = Math.max(100, latencies[latencies.length >> 2] ?? 1_000);
    this.endUs = this.#endOfRun();
  }

  #link(): void {
    const { kind, cause, event } = this.data.rows;
    const last = new Map<number, number>();
    for (let row = 0; row < this.count; row += 1) {
      const actor = this.getActor(row);
      if (actor >= 0) {
        this.previous[row] = last.get(actor) ?? -1;
        last.set(actor, row);
      }
      const send = cause[row]!;
      if (kind[row] === Kind.DUPLICATE && send >= 0) this.duplicated[send] = 1;
      if ((kind[row] === Kind.DELIVER || kind[row] === Kind.DROP) && send >= 0)
        if (kind[send] === Kind.SEND) this.outcomeRow[send] = row;
    }
    for (let row = this.count - 1, end = row; row >= 0; row -= 1) {
      if (row + 1 < this.count && event[row + 1] !== event[row]) end = row;
      this.lastRowOfEvent[row] = end;
    }
  }

  #arrives(send: number): boolean {
    return this.data.rows.kind[this.outcomeRow[send]!] !== Kind.DROP;
  }

  #sampleLatenciesUs(): number[] {
    const { kind, cause, timeUs } = this.data.rows;
    const delays: number[] = [];
    const step = Math.max(1, Math.floor(this.count / 20_000));
    for (let row = 0; row < this.count; row += step)
      if (kind[row] === Kind.DELIVER && cause[row]! >= 0)
        delays.push(timeUs[row]! - timeUs[cause[row]!]!);
    return delays.sort((a, b) => a - b);
  }

  /**
   * Returns the node that a row happened on, or -1. A drop or duplication happens in the network,
   * where neither node sees it.
   */
  getActor(row: number): number {
    const { kind, node } = this.data.rows;
    return kind[row] === Kind.DROP || kind[row] === Kind.DUPLICATE ? -1 : node[row]!;
  }

  /** Returns the first row of the event that contains `row`. */
  findEventStart(row: number): number {
    const { kind, cause } = this.data.rows;
    let at = row;
    while (at > 0 && kind[at]! >= Kind.FIRST_INNER_KIND) {
      const before = cause[at]!;
      at = before >= 0 && before < at && kind[before]! < Kind.FIRST_INNER_KIND ? before : at - 1;
    }
    return at;
  }

  payloadText(row: number): string | null {
    const payload = this.payload(row);
    return payload === undefined ? null : JSON.stringify(payload);
  }

  payload(row: number): unknown {
    const index = this.data.rows.payload[row]!;
    return index < 0 ? undefined : this.data.payloads.at(index);
  }

  row(index: number): TraceRow {
    const { rows } = this.data;
    return {
      event: rows.event[index]!,
      timeUs: rows.timeUs[index]!,
      kind: rows.kind[index]!,
      node: rows.node[index]!,
      peer: rows.peer[index]!,
      a: rows.a[index]!,
      digest: 0,
      draws: rows.draws[index]!,
      cause: rows.cause[index]!,
      // A successful sync has a null error as its payload, and null payloads are not stored.
      payload: this.payload(index) ?? (rows.kind[index] === Kind.SYNCED ? null : undefined),
      dropped: this.data.head.dropped?.[index],
    };
  }

  /** Describes a row with the same text as `splitbrain show`. */
  describe(index: number, whole = false): string {
    return describeRow(this.row(index), this.names, {
      whole,
      namesNodes: this.data.head.namesNodes === true,
    }).trim();
  }

  /** Returns the type of the row's message, such as `AppendEntries`, or '' if it has no message. */
  messageType(row: number): string {
    const payload = this.payload(row) as Partial<Message> | null | undefined;
    return typeof payload?.type === 'string' ? payload.type : '';
  }

  timeUs(row: number): number {
    return this.data.rows.timeUs[row] ?? 0;
  }

  /** Returns the first row at or after a time, or `count` if there is none. */
  firstAt(timeUs: number): number {
    return firstAtLeast(this.data.rows.timeUs, timeUs);
  }

  /** Returns the first row of an event, or -1 if the run has no such event. */
  rowOfEvent(event: number): number {
    const { event: events } = this.data.rows;
    const low = firstAtLeast(events, event);
    return low < this.count && events[low] === event ? low : -1;
  }

  /** Returns the row in which an event sends data, or else its first row. */
  findSendRow(event: number): number {
    const first = this.rowOfEvent(event);
    for (let row = first; row >= 0 && row <= this.lastRowOfEvent[first]!; row += 1)
      if (this.data.rows.kind[row] === Kind.SEND && this.isSignal[row] === 0) return row;
    return first;
  }

  #endOfRun(): number {
    const { head } = this.data;
    const last = head.operations.reduce(
      (end, { invokeUs, completeUs }) => Math.max(end, completeUs ?? 0, invokeUs ?? 0),
      0,
    );
    return Math.max(head.virtualUs, this.count > 0 ? this.timeUs(this.count - 1) : 0, last, 1);
  }

  operation(index: number): OperationData | undefined {
    return this.data.head.operations[index];
  }
}
