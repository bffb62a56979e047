import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';

import { PROTOCOLS } from '../../scenario/registry.ts';
import { holdOn, type Hold } from '../../scenario/run.ts';
import { inHostTurn } from '../../sim/engine/promise-jobs.ts';
import { ownFiles } from '../modules/loaded-modules.ts';
import { HOLDS, TaskPerformer, type Task, type TaskContext } from './tasks.ts';

export type OnPart = (part: unknown) => void;

/** Performs tasks, several at once; `size` says how many. */
export interface Pool {
  readonly size: number;
  /** Resolves when the task is done; every part comes through `onPart` first. */
  perform(task: Task, onPart: OnPart): Promise<void>;
  /** Ends at once; tasks under way are lost and their promises never settle. */
  close(): Promise<void>;
}

export type WorkerReply =
  { readonly part: unknown } | { readonly done: true } | { readonly error: string };

/** One worker a core, at most what was asked for. */
export function workerCount(asked: number | null): number {
  return Math.max(1, asked ?? availableParallelism());
}

/**
 * Worker threads, or this very thread: for one worker asked for as 0, for protocols that only this process knows, and
 * when the sources run untranslated (a worker would need the translator too). `hold` is for what holds this thread.
 */
export function createPool(context: TaskContext, workers: number, hold: Hold = holdOn): Pool {
  const own = context.subjects.some(({ protocols }) => protocols !== PROTOCOLS);
  const untranslated = import.meta.url.endsWith('.ts');
  return workers === 0 || own || untranslated
    ? new InlinePool(context, hold)
    : new ThreadPool(context, workers);
}

/** Real time between two turns of the host's event loop: signals and timers get their chance. */
const SLICE_MS = 50;

class InlinePool implements Pool {
  readonly size = 1;
  readonly #performer: TaskPerformer;
  readonly #hold: Hold;
  #closed = false;

  constructor(context: TaskContext, hold: Hold) {
    this.#performer = new TaskPerformer(context);
    this.#hold = hold;
  }

  async perform(task: Task, onPart: OnPart): Promise<void> {
    const steps = this.#performer.perform(task);
    let next: unknown;
    /** False: the task is done, or nobody waits for it any more. */
    const slice = (): boolean => {
      if (this.#closed) return false;
      const endMs = performance.now() + SLICE_MS;
      do {
        const held = (next === HOLDS ? this.#hold : holdOn)(() => steps.next());
        if (held === null || held.value.done === true) return false;
        next = held.value.value;
        if (next !== undefined && next !== HOLDS) onPart(next);
      } while (performance.now() < endMs);
      return true;
    };
    while (await inHostTurn(slice));
  }

  close(): Promise<void> {
    this.#closed = true;
    return Promise.resolve();
  }
}

interface Job {
  readonly onPart: OnPart;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

class ThreadPool implements Pool {
  readonly size: number;
  readonly #workers: Worker[];
  readonly #idle: Worker[];
  readonly #jobs = new Map<Worker, Job>();

  constructor(context: TaskContext, workers: number) {
    this.size = workers;
    const workerData = {
      subjects: context.subjects.map(({ document, file }) => ({ document, file })),
      plan: context.plan,
      modules: ownFiles(),
    };
    this.#workers = Array.from(
      { length: workers },
      () => new Worker(new URL('./worker.js', import.meta.url), { workerData }),
    );
    this.#idle = [...this.#workers];
    for (const worker of this.#workers) this.#listen(worker);
  }

  perform(task: Task, onPart: OnPart): Promise<void> {
    const worker = this.#idle.pop();
    if (worker === undefined)
      throw new RangeError(`all ${this.size} workers are busy: perform at most that many tasks`);
    return new Promise((resolve, reject) => {
      this.#jobs.set(worker, { onPart, resolve, reject });
      worker.postMessage(task);
    });
  }

  async close(): Promise<void> {
    this.#jobs.clear();
    await Promise.all(this.#workers.map((worker) => worker.terminate()));
  }

  #listen(worker: Worker): void {
    worker.on('message', (reply: WorkerReply) => {
      const job = this.#jobs.get(worker);
      if (job === undefined) return;
      if ('part' in reply) {
        job.onPart(reply.part);
        return;
      }
      this.#jobs.delete(worker);
      this.#idle.push(worker);
      if ('error' in reply) job.reject(new Error(reply.error));
      else job.resolve();
    });
    worker.on('error', (error) => {
      this.#jobs.get(worker)?.reject(error);
      this.#jobs.delete(worker);
    });
  }
}
