import { DELIVER, FIRST_INNER_KIND } from './event-kind.ts';

/**
 * How much of a run is recorded: only its hash (`off`), its events (`events`), or its events with
 * their payloads (`full`).
 */
export type TraceLevel = 'off' | 'events' | 'full';

/** Number of events between two checkpoints of the trace hash. */
export const CHECKPOINT_EVENTS = 1024;
const CHUNK_ROWS = 4096;
/**
 * Initial capacity of the first chunk. It is small because most runs in a multi-seed test are
 * short.
 */
const FIRST_ROWS = 128;

/** One row of a trace: an event, or something that happened within an event. */
export interface TraceRow {
  /** The number of the event that produced the row, starting at 1. */
  readonly event: number;
  /** The true virtual time. */
  readonly timeUs: number;
  /** The kind of row, such as a send, a delivery or a timer. */
  readonly kind: number;
  /** The node that the row is about, or -1. */
  readonly node: number;
  /** The other node of a message, or -1. */
  readonly peer: number;
  /** An argument whose meaning depends on `kind`, such as a call number or a drop reason. */
  readonly a: number;
  /** The 32-bit digest that represents the payload in the trace hash. */
  readonly digest: number;
  /** The total number of random draws up to this row. */
  readonly draws: number;
  /**
   * The index of the row that caused this one, or -1. For the first row of an event, this is the
   * row that scheduled it, such as a send. For other rows, it is the first row of their event. It
   * is not hashed.
   */
  readonly cause: number;
  /** The message, mark or other data of the row. It is only stored at trace level `full`. */
  readonly payload: unknown;
  /** For a delivery: why the message never reached the user's code, if it did not. It is not hashed. */
  readonly dropped?: string | undefined;
}

/** The trace hash after `event` events. */
export interface Checkpoint {
  readonly event: number;
  readonly hash: string;
}

class Chunk {
  readonly event: Int32Array;
  readonly timeUs: Float64Array;
  readonly kind: Uint8Array;
  readonly node: Int16Array;
  readonly peer: Int16Array;
  readonly a: Int32Array;
  readonly digest: Int32Array;
  readonly draws: Int32Array;
  readonly cause: Int32Array;

  /** Allocates space for `rows` rows and copies the contents of `before`. */
  constructor(rows: number, before?: Chunk) {
    this.event = new Int32Array(rows);
    this.timeUs = new Float64Array(rows);
    this.kind = new Uint8Array(rows);
    this.node = new Int16Array(rows);
    this.peer = new Int16Array(rows);
    this.a = new Int32Array(rows);
    this.digest = new Int32Array(rows);
    this.draws = new Int32Array(rows);
    this.cause = new Int32Array(rows);
    if (before !== undefined) for (const column of COLUMNS) this[column].set(before[column]);
  }
}

const COLUMNS = [
  ...(['event', 'timeUs', 'kind', 'node', 'peer'] as const),
  ...(['a', 'digest', 'draws', 'cause'] as const),
];

/** Counts the random draws of all streams of a run. */
export interface DrawTally {
  draws: number;
}

/**
 * The record of a run. Every row is folded into a rolling 64-bit hash of its kind, node, peer,
 * argument, time, digest and draw count. Depending on the level, rows are also stored in typed
 * arrays, at about 35 bytes each.
 */
export class Trace {
  /** The level of detail at which rows are stored. */
  readonly level: TraceLevel;
  /** The number of events dispatched so far. */
  events = 0;
  /** The number of rows recorded so far, whether or not they are stored. */
  rows = 0;
  readonly #tally: DrawTally;
  readonly #storesRows: boolean;
  readonly #chunks: Chunk[] = [];
  readonly #payloads: unknown[] | null;
  /** The payloads of rows before this index have been released. */
  #releasedUntil = 0;
  #chunk: Chunk | null = null;
  #chunkRow = 0;
  #dispatchRow = 0;
  #dispatchCause = -1;
  #originUs = 0;
  #h1 = 0x243f6a88 | 0;
  #h2 = 0x85a308d3 | 0;
  readonly #checkpoints: number[] = [];
  #dropReasons: Map<number, string | undefined> | null = null;

  constructor(level: TraceLevel, tally: DrawTally) {
    this.level = level;
    this.#tally = tally;
    this.#storesRows = level !== 'off';
    this.#payloads = level === 'full' ? [] : null;
  }

  /** Adds a row to the hash, and stores it if the level requires that. */
  record(
    timeUs: number,
    kind: number,
    node: number,
    peer: number,
    a: number,
    digest: number,
    payload: unknown,
  ): void {
    const draws = this.#tally.draws;
    if (kind < FIRST_INNER_KIND) {
      if (this.events !== 0 && this.events % CHECKPOINT_EVENTS === 0)
        this.#checkpoints.push(this.#h1, this.#h2);
      this.events += 1;
    }
    let h1 = this.#h1;
    let h2 = this.#h2;
    h1 = Math.imul(h1 ^ (kind | ((node + 1) << 8) | ((peer + 1) << 20)), 0x9e3779b1);
    h1 = (((h1 << 13) | (h1 >>> 19)) + h2) | 0;
    // Hash all 53 bits of the time. The upper bits are zero for the first 71 virtual minutes.
    h2 = Math.imul(h2 ^ (timeUs | 0) ^ Math.imul(timeUs / 0x1_0000_0000, 0x9e3779b1), 0x85ebca6b);
    h2 = (((h2 << 15) | (h2 >>> 17)) + h1) | 0;
    h1 = Math.imul(h1 ^ a, 0xc2b2ae35);
    h1 = (((h1 << 13) | (h1 >>> 19)) + h2) | 0;
    h2 = Math.imul(h2 ^ digest, 0x27d4eb2f);
    h2 = (((h2 << 15) | (h2 >>> 17)) + h1) | 0;
    h1 = Math.imul(h1 ^ draws, 0x165667b1);
    this.#h1 = (((h1 << 13) | (h1 >>> 19)) + h2) | 0;
    this.#h2 = h2;
    this.rows += 1;
    if (this.#storesRows) this.#storeRow(timeUs, kind, node, peer, a, digest, draws, payload);
  }

  #storeRow(
    timeUs: number,
    kind: number,
    node: number,
    peer: number,
    a: number,
    digest: number,
    draws: number,
    payload: unknown,
  ): void {
    let chunk = this.#chunk;
    if (chunk === null || this.#chunkRow === chunk.event.length) chunk = this.#allocateChunk(chunk);
    const row = this.#chunkRow++;
    chunk.event[row] = this.events;
    chunk.timeUs[row] = Math.max(0, timeUs - this.#originUs);
    chunk.kind[row] = kind;
    chunk.node[row] = node;
    chunk.peer[row] = peer;
    chunk.a[row] = a;
    chunk.digest[row] = digest;
    chunk.draws[row] = draws;
    const index = this.rows - 1;
    chunk.cause[row] = index === this.#dispatchRow ? this.#dispatchCause : this.#dispatchRow;
    this.#payloads?.push(payload);
  }

  #allocateChunk(last: Chunk | null): Chunk {
    const grows = last !== null && last.event.length < CHUNK_ROWS;
    const chunk = grows
      ? new Chunk(last.event.length * 2, last)
      : new Chunk(last === null ? FIRST_ROWS : CHUNK_ROWS);
    if (grows) this.#chunks.pop();
    else this.#chunkRow = 0;
    this.#chunks.push(chunk);
    this.#chunk = chunk;
    return chunk;
  }

  /** Marks the start of an event. `cause` is the row that scheduled it, or -1. */
  beginDispatch(cause: number): void {
    this.#dispatchRow = this.rows;
    this.#dispatchCause = cause;
  }

  /**
   * Overrides the cause of the current event, for example for a timer that was reset after it was
   * scheduled.
   */
  blame(cause: number): void {
    this.#dispatchCause = cause;
  }

  /** The row to record as the cause of an event that is scheduled now. */
  get lastCause(): number {
    return this.rows > this.#dispatchRow ? this.rows - 1 : this.#dispatchCause;
  }

  /** Returns the 64-bit hash of the trace so far, as 16 hexadecimal digits. */
  hash(): string {
    return hex64(this.#h1, this.#h2);
  }

  /** Returns the hash after every {@link CHECKPOINT_EVENTS} events, oldest first. */
  checkpoints(): Checkpoint[] {
    const result: Checkpoint[] = [];
    for (let index = 0; index * 2 < this.#checkpoints.length; index += 1)
      result.push({
        event: (index + 1) * CHECKPOINT_EVENTS,
        hash: hex64(this.#checkpoints[index * 2]!, this.#checkpoints[index * 2 + 1]!),
      });
    return result;
  }

  /**
   * Returns the row at a zero-based index.
   * @throws RangeError if the index is out of range or the trace level does not store rows.
   */
  row(index: number): TraceRow {
    const chunk = this.#chunks[Math.floor(index / CHUNK_ROWS)];
    if (chunk === undefined || index >= this.rows)
      throw new RangeError(
        `trace row ${index} was not recorded (trace level ${this.level}, ${this.rows} rows)`,
      );
    const at = index % CHUNK_ROWS;
    return {
      event: chunk.event[at]!,
      timeUs: chunk.timeUs[at]!,
      kind: chunk.kind[at]!,
      node: chunk.node[at]!,
      peer: chunk.peer[at]!,
      a: chunk.a[at]!,
      digest: chunk.digest[at]!,
      draws: chunk.draws[at]!,
      cause: chunk.cause[at]!,
      payload: this.#payloads?.[index],
      dropped: chunk.kind[at] === DELIVER ? this.#dropReasons?.get(chunk.event[at]!) : undefined,
    };
  }

  /**
   * Sets or clears {@link TraceRow.dropped} for the delivery that began `event`. The row stays a
   * delivery, because fault triggers and the search have already counted it as one.
   * @internal
   */
  setDropReason(event: number, reason: string | undefined): void {
    if (this.#storesRows) (this.#dropReasons ??= new Map()).set(event, reason);
  }

  /**
   * Returns the index of the first stored row of this or a later event, or {@link keptRows} if
   * there is none.
   */
  firstRowOf(event: number): number {
    let low = 0;
    let high = this.keptRows();
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#chunks[Math.floor(middle / CHUNK_ROWS)]!.event[middle % CHUNK_ROWS]! < event)
        low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Releases the payloads of the rows before `before`, which use most of a long run's memory. */
  forgetPayloads(before: number): void {
    this.#payloads?.fill(undefined, this.#releasedUntil, before);
    this.#releasedUntil = Math.max(this.#releasedUntil, before);
  }

  /** Makes stored rows count their time from `originUs`. */
  setOrigin(originUs: number): void {
    this.#originUs = originUs;
  }

  /** Adds a row that the hash does not cover, such as a log line, which may hold a path or a stack. */
  recordUnhashed(row: Pick<TraceRow, 'timeUs' | 'kind' | 'node' | 'digest' | 'payload'>): void {
    const { timeUs, kind, node, digest, payload } = row;
    this.rows += 1;
    if (this.#storesRows)
      this.#storeRow(timeUs, kind, node, -1, 0, digest, this.#tally.draws, payload);
  }

  /** Returns the number of stored rows, which is 0 at level `off`. */
  keptRows(): number {
    return this.#storesRows ? this.rows : 0;
  }
}

function hex64(high: number, low: number): string {
  return (high >>> 0).toString(16).padStart(8, '0') + (low >>> 0).toString(16).padStart(8, '0');
}
