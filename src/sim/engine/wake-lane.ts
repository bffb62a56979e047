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
const FEW = 64;

/**
 * A FIFO of a node's call timeouts that have the same duration, and therefore expire in order. Only
 * its head is in the event queue, because most calls get a response before they time out.
 * @internal
 */
export class WakeLane {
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
  #room = FEW;
  #lastUs = -1;
  #lastTie = -1;
  /** Whether the head of this FIFO is in the event queue. */
  isOut = false;

  constructor(node: NodeId, incarnation: number) {
    this.node = node;
    this.incarnation = incarnation;
  }

  /**
   * Returns whether a timeout sorts after all earlier ones and can be appended. If so, records it
   * as the last.
   */
  takes(atUs: number, tie: number): boolean {
    if (atUs < this.#lastUs || (atUs === this.#lastUs && tie <= this.#lastTie)) return false;
    this.#lastUs = atUs;
    this.#lastTie = tie;
    return true;
  }

  add(task: RunningTask): void {
    if (this.#tasks.length >= this.#room) this.#tidy();
    this.#tasks.push(task);
    this.#generations.push(task.generation);
  }

  /**
   * Removes stale entries, so that finished tasks can be garbage collected before their timeouts.
   */
  #tidy(): void {
    const tasks = this.#tasks;
    const generations = this.#generations;
    let kept = 0;
    for (let index = this.#first; index < tasks.length; index += 1) {
      if (this.#isOver(index)) continue;
      tasks[kept] = tasks[index]!;
      generations[kept] = generations[index]!;
      kept += 1;
    }
    tasks.length = kept;
    generations.length = kept;
    this.#first = 0;
    this.#room = Math.max(FEW, 2 * kept);
  }

  #isOver(index: number): boolean {
    return isOver(this.#tasks[index]!, this.#generations[index]!);
  }

  /**
   * Dequeues the next entry, skipping stale ones. The last entry is never skipped, because it
   * determines how far virtual time advances.
   */
  next(): WakeEntry | undefined {
    const last = this.#tasks.length - 1;
    while (this.#first < last && this.#isOver(this.#first)) this.#first += 1;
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
export function isOver(task: RunningTask, generation: number): boolean {
  return task.generation !== generation || (task.generator === null && task.resolve === null);
}
