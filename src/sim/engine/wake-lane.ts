import type { NodeId } from './env.ts';
import type { RunningTask } from './tasks.ts';

/** An event that wakes a task, when its turn comes. */
export interface WakeEntry {
  readonly atUs: number;
  readonly tie: number;
  readonly task: RunningTask;
  readonly generation: number;
}

/** So many may wait before those that nobody needs any more are looked for. */
const FEW = 64;

/**
 * The timeouts of a node's calls that wait equally long: they end in the order in which they began. Only the first stands in the queue
 * of events, for hardly any is still needed when its time comes.
 * @internal
 */
export class WakeLane {
  readonly node: NodeId;
  readonly incarnation: number;
  /** Those who wait, each with its generation; when and in which place is told by themselves, while they do. */
  readonly #tasks: RunningTask[] = [];
  readonly #generations: number[] = [];
  #first = 0;
  /** How many there may be before those that are over go. */
  #room = FEW;
  #lastUs = -1;
  #lastTie = -1;
  /** Whether the queue of events has its first one. */
  isOut = false;

  constructor(node: NodeId, incarnation: number) {
    this.node = node;
    this.incarnation = incarnation;
  }

  /** Whether such an event is the last one, and so has its place here. */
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

  /** Answers come long before timeouts: to keep all tasks until then would keep what they hold, too. */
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

  /** The next one that somebody may wait for; of those that nobody does, only the last, which still says how far time goes. */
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

/** Whether an event of this generation would wake nobody. */
export function isOver(task: RunningTask, generation: number): boolean {
  return task.generation !== generation || (task.generator === null && task.resolve === null);
}
