import type { WorkerLike } from './isolated-worker.ts';
import { workerUrl } from '../../util/index.ts';
import { isOutOfHeap } from './heap-monitor.ts';
import { startWorker, type PhaseMessage } from './start-worker.ts';
import type { OnPart, Task, TaskContext } from './tasks.ts';
import { SetupError } from '../../scenario/index.ts';

export type WorkerReply =
  | { readonly part: unknown }
  | { readonly done: true }
  /** The heap is nearly full. The worker stopped after its last part and takes no further task. */
  | { readonly isFull: true }
  | { readonly setupError: string }
  | { readonly error: string };

/**
 * `retired` means that the thread stopped before its heap ran out. `exhausted` means that the heap
 * ran out during the thread's first task, and `out-of-heap` during a later one.
 */
export type TaskEnd = 'done' | 'retired' | 'out-of-heap' | 'exhausted';

interface Job {
  readonly onPart: OnPart;
  readonly isFirst: boolean;
  readonly resolve: (end: TaskEnd) => void;
  readonly reject: (error: Error) => void;
}

/** One worker of a pool. If its thread has ended, the next task starts a new one. */
export class PoolWorker {
  /** Number of threads that ended because they were out of heap. */
  replaced = 0;
  readonly #workerData: object;
  #thread: WorkerLike | null = null;
  #job: Job | null = null;
  #isClosed = false;

  constructor({ subjects, plan }: TaskContext) {
    this.#workerData = {
      subjects: subjects.map(({ document, file }) => ({ document, file })),
      plan,
    };
  }

  /** Never settles once the worker is closed. */
  run(task: Task, onPart: OnPart): Promise<TaskEnd> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) return;
      this.#job = { onPart, isFirst: this.#thread === null, resolve, reject };
      (this.#thread ??= this.#start()).postMessage(task);
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#job = null;
    await this.#thread?.terminate();
  }

  #start(): WorkerLike {
    const thread = startWorker(workerUrl('pool'), this.#workerData);
    let cause: Error | 'retired' | null = null;
    thread.on('message', (reply: WorkerReply | PhaseMessage) => {
      if ('phase' in reply) return;
      if ('part' in reply) this.#job?.onPart(reply.part);
      else if ('done' in reply) this.#takeJob()?.resolve('done');
      else if ('error' in reply) this.#takeJob()?.reject(new Error(reply.error));
      else if ('setupError' in reply) this.#takeJob()?.reject(new SetupError(reply.setupError));
      else {
        cause = 'retired';
        void thread.terminate();
      }
    });
    thread.on('error', (error: Error) => {
      cause ??= error;
    });
    // By now all its messages have arrived and its own threads have ended, which stops their
    // database servers.
    thread.on('exit', (code: number) => {
      this.#onExit(cause ?? new Error(`a worker thread exited with code ${code} during a run`));
    });
    return thread;
  }

  #onExit(cause: Error | 'retired'): void {
    this.#thread = null;
    const job = this.#takeJob();
    if (cause !== 'retired' && !isOutOfHeap(cause)) {
      job?.reject(cause);
      return;
    }
    this.replaced += 1;
    job?.resolve(cause === 'retired' ? cause : job.isFirst ? 'exhausted' : 'out-of-heap');
  }

  #takeJob(): Job | null {
    const job = this.#job;
    this.#job = null;
    return job;
  }
}
