/**
 * The order in which a `SlotQueue` starts queued jobs. `lifo` starts the newest, whose client is
 * the least likely to have timed out.
 */
export type Discipline = 'fifo' | 'lifo';

/** The number of slots, the queue length and the queue order of a `SlotQueue`. */
export interface SlotQueueOptions {
  /** Maximum number of jobs that run concurrently. */
  readonly slots: number;
  /** Maximum number of queued jobs. Defaults to no limit. */
  readonly queue?: number;
  /** The order in which queued jobs start. Defaults to `fifo`. */
  readonly discipline?: Discipline;
}

/** The decision of a `SlotQueue` about a new job: start it, queue it, or reject it. */
export type Admission = 'begins' | 'waits' | 'refused';

/** The array is compacted after this many jobs have been removed from its front. */
const COMPACT_AFTER = 1024;

/** A fixed number of slots with a bounded queue, as in a thread pool or a connection pool. */
export class SlotQueue<Job> {
  /** Number of slots in use. */
  busy = 0;
  readonly #options: SlotQueueOptions;
  #jobs: Job[] = [];
  #first = 0;

  constructor(options: SlotQueueOptions) {
    this.#options = options;
  }

  /** The number of queued jobs. */
  get waiting(): number {
    return this.#jobs.length - this.#first;
  }

  /**
   * Submits a job, which takes a free slot, joins the queue, or is rejected if the queue is full.
   */
  arrive(job: Job): Admission {
    const { slots, queue = Infinity } = this.#options;
    if (this.busy < slots) {
      this.busy += 1;
      return 'begins';
    }
    if (this.waiting >= queue) return 'refused';
    this.#jobs.push(job);
    return 'waits';
  }

  /**
   * Finishes a job. Returns the queued job that takes over its slot, or undefined if the slot
   * becomes free.
   */
  next(): Job | undefined {
    if (this.waiting === 0) {
      this.busy -= 1;
      return undefined;
    }
    return this.#options.discipline === 'lifo' ? this.#jobs.pop() : this.#shift();
  }

  /**
   * Dequeues in amortized constant time. `Array.shift` is linear, and an overloaded server has a
   * long queue.
   */
  #shift(): Job {
    const job = this.#jobs[this.#first]!;
    this.#first += 1;
    if (this.#first === COMPACT_AFTER || this.#first === this.#jobs.length) {
      this.#jobs.splice(0, this.#first);
      this.#first = 0;
    }
    return job;
  }
}
