import type { NodeId } from './env.ts';
import type { RunningTask } from './tasks.ts';

/** A wake event that is about to be pushed onto the event queue. */
export interface WakeEntry {
  readonly atUs: number;
  readonly tie: number;
  readonly task: RunningTask;
  readonly generation: number;
}

/** Minimum number of entries before stale ones are removed. */
const MIN_COMPACT_LENGTH = 64;

/**
 * A FIFO of a node's call timeouts that have the same duration, and therefore expire in order. Only
 * its head is in the event queue, because most calls get a response before they time out.
 * @internal
 */
export class TimeoutFifo {
  readonly node: NodeId;
  readonly incarnation: number;
  /**
   * The waiting tasks and their generations. A task holds its own deadline and tie-breaker while it
   * waits.
   */
  readonly #tasks: RunningTask[] = [];
  readonly #generations: number[] = [];
  #first = 0;
  /** The length at which stale entries are removed next. */
  #compactAt = MIN_COMPACT_LENGTH;
  #lastUs = -1;
  #lastTie = -1;
  /** Whether the head of this FIFO is in the event queue. */
  isHeadScheduled = false;

  constructor(node: NodeId, incarnation: number) {
    this.node = node;
    this.incarnation = incarnation;
  }

  /**
   * Returns whether a timeout sorts after all earlier ones and can be appended. If so, records it
   * as the last.
   */
  tryReserve(atUs: number, tie: number): boolean {
    if (atUs < this.#lastUs || (atUs === this.#lastUs && tie <= this.#lastTie)) return false;
    this.#lastUs = atUs;
    this.#lastTie = tie;
    return true;
  }

  add(task: RunningTask): void {
    if (this.#tasks.length >= this.#compactAt) this.#compact();
    this.#tasks.push(task);
    this.#generations.push(task.generation);
  }

  /**
   * Removes stale entries, so that finished tasks can be garbage collected before their timeouts.
   */
  #compact(): void {
    const tasks = this.#tasks;
    const generations = this.#generations;
    let count = 0;
    for (let index = this.#first; index < tasks.length; index += 1) {
      if (this.#isStale(index)) continue;
      tasks[count] = tasks[index]!;
      generations[count] = generations[index]!;
      count += 1;
    }
    tasks.length = count;
    generations.length = count;
    this.#first = 0;
    this.#compactAt = Math.max(MIN_COMPACT_LENGTH, 2 * count);
  }

  #isStale(index: number): boolean {
    return isStaleWake(this.#tasks[index]!, this.#generations[index]!);
  }

  /**
   * Dequeues the next entry, skipping stale ones. The last entry is never skipped, because it
   * determines how far virtual time advances.
   */
  next(): WakeEntry | undefined {
    const last = this.#tasks.length - 1;
    while (this.#first < last && this.#isStale(this.#first)) this.#first += 1;
    if (this.#first > last) return undefined;
    const index = this.#first;
    this.#first += 1;
    const task = this.#tasks[index]!;
    const generation = this.#generations[index]!;
    return index === last
      ? { atUs: this.#lastUs, tie: this.#lastTie, task, generation }
      : { atUs: task.eventAtUs, tie: task.tie, task, generation };
  }
}

/**
 * Whether a wake event of this generation is stale, because the task was rescheduled or has
 * finished.
 */
export function isStaleWake(task: RunningTask, generation: number): boolean {
  return task.generation !== generation || (task.generator === null && task.resolve === null);
}
