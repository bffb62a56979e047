/**
 * The order in which a `SlotQueue` starts queued jobs. `lifo` starts the newest, whose client is
 * the least likely to have timed out.
 */
export type Discipline = 'fifo' | 'lifo';

/** The number of slots, the queue length and the queue order of a `SlotQueue`. */
export interface SlotQueueOptions {
  /** How many are worked on at a time. */
  readonly slots: number;
  /** How many may wait. Default: any number. */
  readonly queue?: number;
  readonly discipline?: Discipline;
}

/** The decision of a `SlotQueue` about a new job: start it, queue it, or reject it. */
export type Admission = 'begins' | 'waits' | 'refused';

/** How much is taken from the front of the line before it is moved up. */
const GAP = 1024;

/** A fixed number of slots with a bounded queue, as in a thread pool or a connection pool. */
export class SlotQueue<Job> {
  /** Slots that are taken. */
  busy = 0;
  readonly #options: SlotQueueOptions;
  #line: Job[] = [];
  #first = 0;

  constructor(options: SlotQueueOptions) {
    this.#options = options;
  }

  get waiting(): number {
    return this.#line.length - this.#first;
  }

  arrive(job: Job): Admission {
    const { slots, queue = Infinity } = this.#options;
    if (this.busy < slots) {
      this.busy += 1;
      return 'begins';
    }
    if (this.waiting >= queue) return 'refused';
    this.#line.push(job);
    return 'waits';
  }

  /** A job is done: the one that takes over its slot, or undefined when nobody waits and the slot is free. */
  next(): Job | undefined {
    if (this.waiting === 0) {
      this.busy -= 1;
      return undefined;
    }
    return this.#options.discipline === 'lifo' ? this.#line.pop() : this.#shift();
  }

  /** `Array.shift` moves all others each time, and lines of an overloaded server are long. */
  #shift(): Job {
    const job = this.#line[this.#first]!;
    this.#first += 1;
    if (this.#first === GAP || this.#first === this.#line.length) {
      this.#line.splice(0, this.#first);
      this.#first = 0;
    }
    return job;
  }
}
