// This is not a heap library because it stores events in typed arrays, so that scheduling allocates
// nothing.
import { CHECK_INVARIANTS, invariant } from './invariant.ts';
import type { TimeoutFifo } from './timeout-fifo.ts';

/**
 * A priority queue of pending events, ordered by virtual time and then by the tie-breaker passed to
 * `push`. Event fields are stored in parallel arrays indexed by slot, so `push` and `pop` do not
 * allocate. Read the fields of a popped slot, then `release` it.
 *
 * Most events are due soon, and go into a timing wheel with a sorted list per span of time. Events
 * beyond the wheel, or whose span is crowded, go into a binary heap.
 * @internal
 */
export class EventQueue {
  size = 0;
  /** The event fields by slot. They are valid from `push` until `release`. */
  kind: Uint8Array = new Uint8Array(INITIAL_CAPACITY);
  node: Int32Array = new Int32Array(INITIAL_CAPACITY);
  peer: Int32Array = new Int32Array(INITIAL_CAPACITY);
  a: Int32Array = new Int32Array(INITIAL_CAPACITY);
  digest: Int32Array = new Int32Array(INITIAL_CAPACITY);
  payload: unknown[] = new Array<unknown>(INITIAL_CAPACITY).fill(undefined);
  /**
   * If the event is the head of a timeout queue, that queue. Its next entry is pushed when this one
   * is popped.
   */
  readonly lane: (TimeoutFifo | undefined)[] = new Array<undefined>(INITIAL_CAPACITY).fill(
    undefined,
  );
  /** The trace row that caused the event. Callers set it only when the trace stores rows. */
  cause: Int32Array = new Int32Array(INITIAL_CAPACITY);
  /** See `Simulation.chainLength`. @internal */
  chainLength: Int32Array = new Int32Array(INITIAL_CAPACITY);

  #capacity = INITIAL_CAPACITY;
  #free = new Int32Array(INITIAL_CAPACITY);
  #freeCount = 0;
  /** The sort keys by slot. */
  #time = new Float64Array(INITIAL_CAPACITY);
  #tie = new Float64Array(INITIAL_CAPACITY);
  /** The next slot in the same span. Each span is a circular linked list. */
  #next = new Int32Array(INITIAL_CAPACITY);
  /** For each span, the slot of its last event plus 1, or 0 if the span is empty. */
  readonly #lasts = new Int32Array(SPANS);
  /** A two-level bitmap of non-empty spans: one bit per span, and one bit per word of those. */
  readonly #occupied = new Int32Array(SPANS / 32);
  #occupiedWords = 0;
  /** The current span, counted from time 0. The wheel covers `SPANS` spans from this one. */
  #span = 0;
  /** The binary heap, as slots. */
  #heap = new Int32Array(INITIAL_CAPACITY);
  /** The times of the heap's entries, followed by Infinity as a sentinel. */
  #heapTime = new Float64Array(INITIAL_CAPACITY + 1).fill(Infinity);
  #heapSize = 0;
  /** The cached slot of the next event, or -1 if it must be recomputed. */
  #first = -1;

  constructor() {
    for (let slot = INITIAL_CAPACITY - 1; slot >= 0; slot -= 1)
      this.#free[this.#freeCount++] = slot;
  }

  /** Returns the time of the next event, or Infinity if the queue is empty. */
  nextTimeUs(): number {
    if (this.size === 0) return Infinity;
    if (this.#first < 0) this.#first = this.#findFirst();
    return this.#time[this.#first]!;
  }

  /** Adds an event and returns its slot. */
  push(
    timeUs: number,
    tie: number,
    kind: number,
    node: number,
    peer: number,
    a: number,
    digest: number,
    payload: unknown,
  ): number {
    // `size` cannot be used here, because the slot of the event being handled is neither queued nor
    // free.
    if (this.#freeCount === 0) this.#grow();
    const slot = this.#free[--this.#freeCount]!;
    this.kind[slot] = kind;
    this.node[slot] = node;
    this.peer[slot] = peer;
    this.a[slot] = a;
    this.digest[slot] = digest;
    this.payload[slot] = payload;
    this.#time[slot] = timeUs;
    this.#tie[slot] = tie;
    this.size += 1;
    this.#first = -1;
    if (!this.#addToWheel(slot, timeUs)) this.#addToHeap(slot, timeUs);
    return slot;
  }

  /** Returns false if the event is beyond the wheel or its span is too crowded. */
  #addToWheel(slot: number, timeUs: number): boolean {
    const span = Math.floor(timeUs / SPAN_US);
    const ahead = span - this.#span;
    if (!(ahead >= 0 && ahead < SPANS)) return false;
    const spanIndex = span & (SPANS - 1);
    const last = this.#lasts[spanIndex]! - 1;
    const next = this.#next;
    if (last < 0) {
      next[slot] = slot;
      this.#lasts[spanIndex] = slot + 1;
      this.#occupied[spanIndex >> 5]! |= 1 << (spanIndex & 31);
      this.#occupiedWords |= 1 << (spanIndex >> 5);
      return true;
    }
    let before = last;
    if (this.#isBefore(slot, last)) {
      for (let steps = 0; this.#isBefore(next[before]!, slot); steps += 1) {
        if (steps === MAX_SPAN_SCAN) return false;
        before = next[before]!;
      }
    } else this.#lasts[spanIndex] = slot + 1;
    next[slot] = next[before]!;
    next[before] = slot;
    return true;
  }

  #isBefore(slot: number, other: number): boolean {
    const time = this.#time[slot]!;
    const otherTime = this.#time[other]!;
    return time < otherTime || (time === otherTime && this.#tie[slot]! < this.#tie[other]!);
  }

  #findFirst(): number {
    const far = this.#heapSize > 0 ? this.#heap[0]! : -1;
    const spanIndex = this.#findFirstOccupied();
    if (spanIndex < 0) return far;
    const near = this.#next[this.#lasts[spanIndex]! - 1]!;
    return far >= 0 && this.#isBefore(far, near) ? far : near;
  }

  /** Returns the wheel index of the first non-empty span from now on, or -1 if there is none. */
  #findFirstOccupied(): number {
    const words = this.#occupiedWords;
    if (words === 0) return -1;
    const now = this.#span & (SPANS - 1);
    const word = now >> 5;
    const rest = this.#occupied[word]! & (-1 << (now & 31));
    if (rest !== 0) return (word << 5) + lowestBit(rest);
    // Search the later words first, then wrap around.
    const later = words & (-2 << word);
    const found = lowestBit(later === 0 ? words : later);
    return (found << 5) + lowestBit(this.#occupied[found]!);
  }

  /** Removes the first event and returns its slot; the queue must not be empty. */
  pop(): number {
    const slot = this.#first < 0 ? this.#findFirst() : this.#first;
    this.#first = -1;
    this.size -= 1;
    const span = Math.floor(this.#time[slot]! / SPAN_US);
    if (slot === this.#heap[0] && this.#heapSize > 0) this.#takeFromHeap();
    else this.#takeFromWheel(slot, span & (SPANS - 1));
    if (span > this.#span) this.#span = span;
    if (CHECK_INVARIANTS) this.#checkInvariants(slot);
    return slot;
  }

  /**
   * Checks only the top of the heap, in constant time. Deeper disorder is found when it reaches the
   * top.
   */
  #checkInvariants(popped: number): void {
    invariant(this.kind[popped] !== FREE, 'event queue: the popped slot is in use');
    invariant(this.size + this.#freeCount < this.#capacity, 'event queue: size + free < capacity');
    invariant(this.#heapSize <= this.size, 'event queue: heap size <= size');
    for (let child = 1; child <= 2 && child < this.#heapSize; child += 1)
      invariant(
        !this.#isBefore(this.#heap[child]!, this.#heap[0]!),
        'event queue: heap root <= its children',
      );
    const next = this.#findFirst();
    invariant(next < 0 === (this.size === 0), 'event queue: size = 0 iff there is no next event');
    invariant(next < 0 || !this.#isBefore(next, popped), 'event queue: popped <= next event');
  }

  #takeFromWheel(slot: number, spanIndex: number): void {
    const last = this.#lasts[spanIndex]! - 1;
    if (last !== slot) {
      this.#next[last] = this.#next[slot]!;
      return;
    }
    this.#lasts[spanIndex] = 0;
    const word = spanIndex >> 5;
    const left = this.#occupied[word]! & ~(1 << (spanIndex & 31));
    this.#occupied[word] = left;
    if (left === 0) this.#occupiedWords &= ~(1 << word);
  }

  #addToHeap(slot: number, timeUs: number): void {
    const time = this.#heapTime;
    const slots = this.#heap;
    let hole = this.#heapSize++;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const parentTime = time[parent]!;
      if (parentTime < timeUs) break;
      const parentSlot = slots[parent]!;
      if (parentTime === timeUs && this.#isBefore(parentSlot, slot)) break;
      time[hole] = parentTime;
      slots[hole] = parentSlot;
      hole = parent;
    }
    time[hole] = timeUs;
    slots[hole] = slot;
  }

  /** Removes the root of the heap, and sifts the last entry down from there. */
  #takeFromHeap(): void {
    const time = this.#heapTime;
    const slots = this.#heap;
    const size = --this.#heapSize;
    const timeUs = time[size]!;
    const slot = slots[size]!;
    time[size] = Infinity;
    if (size === 0) return;
    let hole = 0;
    for (let child = 1; child < size; child = 2 * hole + 1) {
      const leftTime = time[child]!;
      const rightTime = time[child + 1]!;
      // Use arithmetic instead of a branch, because the CPU cannot predict which child is smaller.
      child += Number(rightTime < leftTime);
      if (
        rightTime === leftTime &&
        child + 1 < size &&
        this.#isBefore(slots[child + 1]!, slots[child]!)
      )
        child += 1;
      const childTime = time[child]!;
      const childSlot = slots[child]!;
      if (timeUs < childTime) break;
      if (timeUs === childTime && this.#isBefore(slot, childSlot)) break;
      time[hole] = childTime;
      slots[hole] = childSlot;
      hole = child;
    }
    time[hole] = timeUs;
    slots[hole] = slot;
  }

  /** Frees a slot and drops the reference to its payload. */
  release(slot: number): void {
    this.payload[slot] = undefined;
    this.kind[slot] = FREE;
    this.#free[this.#freeCount++] = slot;
  }

  /**
   * Saves all events into `into` from index `at`, for {@link replaceBy}, and returns the end index.
   * Do not call this while an event is being handled.
   */
  copyTo(into: unknown[], at: number): number {
    let end = at;
    for (let slot = 0; slot < this.#capacity; slot += 1) {
      if (this.kind[slot] === FREE) continue;
      into[end] = this.#time[slot];
      into[end + 1] = this.#tie[slot];
      into[end + 2] = this.kind[slot];
      into[end + 3] = this.node[slot];
      into[end + 4] = this.peer[slot];
      into[end + 5] = this.a[slot];
      into[end + 6] = this.digest[slot];
      into[end + 7] = this.cause[slot];
      into[end + 8] = this.payload[slot];
      into[end + 9] = this.lane[slot];
      end += COPIED_FIELDS;
    }
    return end;
  }

  /**
   * Replaces all events with those that {@link copyTo} saved. Do not call this while an event is
   * being handled.
   */
  replaceBy(from: readonly unknown[], start: number, end: number): void {
    while (this.size > 0) {
      const slot = this.pop();
      this.lane[slot] = undefined;
      this.release(slot);
    }
    this.#span = 0;
    for (let at = start; at < end; at += COPIED_FIELDS) {
      const slot = this.push(
        from[at] as number,
        from[at + 1] as number,
        from[at + 2] as number,
        from[at + 3] as number,
        from[at + 4] as number,
        from[at + 5] as number,
        from[at + 6] as number,
        from[at + 8],
      );
      this.cause[slot] = from[at + 7] as number;
      this.lane[slot] = from[at + 9] as TimeoutFifo | undefined;
    }
  }

  #grow(): void {
    const old = this.#capacity;
    const capacity = Math.max(NEXT_CAPACITY, old * 2);
    const copyInto = <A extends Float64Array | Int32Array | Uint8Array>(to: A, from: A): A => {
      to.set(from);
      return to;
    };
    this.kind = copyInto(new Uint8Array(capacity), this.kind);
    this.node = copyInto(new Int32Array(capacity), this.node);
    this.peer = copyInto(new Int32Array(capacity), this.peer);
    this.a = copyInto(new Int32Array(capacity), this.a);
    this.digest = copyInto(new Int32Array(capacity), this.digest);
    this.cause = copyInto(new Int32Array(capacity), this.cause);
    this.chainLength = copyInto(new Int32Array(capacity), this.chainLength);
    this.#time = copyInto(new Float64Array(capacity), this.#time);
    this.#tie = copyInto(new Float64Array(capacity), this.#tie);
    this.#free = copyInto(new Int32Array(capacity), this.#free);
    this.#next = copyInto(new Int32Array(capacity), this.#next);
    this.#heap = copyInto(new Int32Array(capacity), this.#heap);
    this.#heapTime = copyInto(new Float64Array(capacity + 1).fill(Infinity), this.#heapTime);
    for (let slot = capacity - 1; slot >= old; slot -= 1) {
      this.payload[slot] = undefined;
      this.lane[slot] = undefined;
      this.#free[this.#freeCount++] = slot;
    }
    this.#capacity = capacity;
  }
}

function lowestBit(bits: number): number {
  return 31 - Math.clz32(bits & -bits);
}

/** The kind of an unused slot. */
const FREE = 0;
/** Number of spans in the wheel. The two-level bitmap allows at most 32 * 32. */
const SPANS = 1024;
const SPAN_US = 64;
/** Maximum number of events to scan when inserting into a span. */
const MAX_SPAN_SCAN = 16;
/** V8 allocates a typed array of up to 64 bytes in its heap, which is several times faster. */
const INITIAL_CAPACITY = 16;
/** The first growth step is large, because growing costs as much as handling many events. */
const NEXT_CAPACITY = 128;
/** Number of values per event in {@link EventQueue.copyTo}. */
const COPIED_FIELDS = 10;
