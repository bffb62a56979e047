// Overview: The worker pool that runs a campaign's tasks. `tasks.ts` defines the tasks, and
// `pool-worker.ts` controls one worker, which starts at `background/campaign-worker.ts`. Workers
// that fill their heap are replaced without losing results (`heap-monitor.ts`, `heap-recovery.ts`).

import { availableParallelism } from 'node:os';

import { PROTOCOLS, runToCompletion, type BlockingRunner } from '../../scenario/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import { RUNS_FROM_SOURCE } from '../../util/index.ts';
import { performWithRecovery } from './heap-recovery.ts';
import { PoolWorker } from './pool-worker.ts';
import {
  BLOCKING_STEP,
  skipSeeds,
  TaskPerformer,
  type OnPart,
  type SeedsPart,
  type Task,
  type TaskContext,
} from './tasks.ts';

/** Performs up to `size` tasks at once. */
export interface Pool {
  readonly size: number;
  /** Number of workers that were replaced because they ran out of heap, or were about to. */
  readonly replacedWorkers: number;
  /** Resolves when the task is done, after passing each partial result to `onPart`. */
  perform(task: Task, onPart: OnPart): Promise<void>;
  /** Stops immediately. Tasks in progress are lost, and their promises never settle. */
  close(): Promise<void>;
}

/** Returns the requested number of workers, which defaults to one per core. */
export function workerCount(requested: number | null): number {
  return Math.max(1, requested ?? availableParallelism());
}

/**
 * Creates a pool of workers. Tasks run in this thread instead if `workers` is 0, if only this
 * process knows the protocols, or if the sources are not built. `hold` wraps blocking work in this
 * thread.
 */
export function createPool(
  context: TaskContext,
  workers: number,
  hold: BlockingRunner = runToCompletion,
): Pool {
  const hasLocalProtocols = context.subjects.some(({ protocols }) => protocols !== PROTOCOLS);
  if (hasLocalProtocols || RUNS_FROM_SOURCE) return new InlinePool(context, hold, null);
  return workers === 0
    ? new InlinePool(context, hold, new ThreadPool(context, 1))
    : new ThreadPool(context, workers);
}

/** Maximum time between yields to the event loop, so that signal handlers and timers can run. */
const SLICE_MS = 50;

class InlinePool implements Pool {
  readonly size = 1;
  readonly #performer: TaskPerformer;
  readonly #hold: BlockingRunner;
  /** Takes over when the heap of this thread is nearly full. */
  readonly #standby: Pool | null;
  #isFull = false;
  #closed = false;

  constructor(context: TaskContext, hold: BlockingRunner, standby: Pool | null) {
    this.#performer = new TaskPerformer(context);
    this.#hold = hold;
    this.#standby = standby;
  }

  get replacedWorkers(): number {
    return this.#isFull ? 1 + this.#standby!.replacedWorkers : 0;
  }

  async perform(task: Task, onPart: OnPart): Promise<void> {
    const rest = this.#isFull ? task : await this.#performHere(task, onPart);
    if (rest !== null) await this.#standby!.perform(rest, onPart);
  }

  /** Returns the rest of the task if the heap filled up first, and null otherwise. */
  async #performHere(task: Task, onPart: OnPart): Promise<Task | null> {
    const steps = this.#performer.perform(task);
    const { heap } = this.#performer;
    let next: unknown;
    const slice = (): 'ended' | 'paused' | 'heap-high' => {
      if (this.#closed) return 'ended';
      const endMs = performance.now() + SLICE_MS;
      do {
        const held = (next === BLOCKING_STEP ? this.#hold : runToCompletion)(() => steps.next());
        if (held === null || held.value.done === true) return 'ended';
        next = held.value.value;
        if (next === undefined || next === BLOCKING_STEP) continue;
        onPart(next);
        // It may have settled a promise, whose jobs must not run inside the next simulation.
        return this.#standby !== null && heap.isHigh() ? 'heap-high' : 'paused';
      } while (performance.now() < endMs);
      return 'paused';
    };
    for (;;) {
      const state = await onNextMacrotask(slice);
      if (state === 'ended') return null;
      this.#isFull = state === 'heap-high' && (await heap.isNearlyFull());
      if (this.#isFull) return task.kind === 'seeds' ? skipSeeds(task, next as SeedsPart) : null;
    }
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.#standby?.close();
  }
}

class ThreadPool implements Pool {
  readonly size: number;
  readonly #context: TaskContext;
  readonly #workers: readonly PoolWorker[];
  readonly #idle: PoolWorker[];

  constructor(context: TaskContext, workers: number) {
    this.size = workers;
    this.#context = context;
    this.#workers = Array.from({ length: workers }, () => new PoolWorker(context));
    this.#idle = [...this.#workers];
  }

  get replacedWorkers(): number {
    return this.#workers.reduce((sum, { replaced }) => sum + replaced, 0);
  }

  async perform(task: Task, onPart: OnPart): Promise<void> {
    const worker = this.#idle.pop();
    if (worker === undefined)
      throw new RangeError(`all ${this.size} workers are busy: perform at most that many tasks`);
    try {
      await performWithRecovery(worker, this.#context, task, onPart);
    } finally {
      this.#idle.push(worker);
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.close()));
  }
}
