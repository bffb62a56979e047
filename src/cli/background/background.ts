// Overview: Runs long jobs, such as shrinking, in a worker thread, so that a signal, a time limit
// or an exhausted heap can end them. `jobs.ts` lists the jobs.

import {
  describeHeapExhaustion,
  isOutOfHeap,
  startWorker,
  WorkerKilledError,
  type PhaseMessage,
  type WorkerLike,
} from '../../search/index.ts';
import { RUNS_FROM_SOURCE, workerUrl } from '../../util/index.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { JOBS, type JobInput, type JobName, type JobResult } from './jobs.ts';

export interface JobMessage {
  readonly name: JobName;
  readonly input: unknown;
}

export type JobReply =
  | { readonly part: unknown }
  | { readonly value: unknown }
  | { readonly error: ErrorData };

/** An error in serializable form. Its class does not survive `postMessage`, but its name does. */
interface ErrorData {
  readonly name: string;
  readonly message: string;
  readonly stack: string;
  readonly exitCode: number | null;
}

export interface JobOptions {
  /** Wall-clock time limit, or null for none. */
  readonly timeMs: number | null;
  readonly onPart?: (part: unknown) => void;
}

/** A job either returns a result or is aborted by a signal or its time limit. */
export type JobEnd<R> =
  | { readonly ended: 'done'; readonly value: R }
  | { readonly ended: 'interrupted' | 'time' };

/** A job ran out of heap in a thread that had run nothing else. */
export class HeapExhaustedError extends CommandError {
  constructor(what: string) {
    super(describeHeapExhaustion(what), EXIT.inconclusive);
  }
}

/**
 * Runs blocking jobs in a worker. The main thread stays free to handle signals, and can abort a job
 * even in the middle of a run. The caller then uses the partial results reported so far.
 */
export class Background {
  readonly #signal: AbortSignal;
  #worker: WorkerLike | null = null;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  get interrupted(): boolean {
    return this.#signal.aborted;
  }

  /**
   * If earlier jobs have filled the thread's heap, repeats the job in a new thread. @throws
   * HeapExhaustedError
   */
  async run<N extends JobName>(
    name: N,
    input: JobInput<N>,
    options: JobOptions,
  ): Promise<JobEnd<JobResult<N>>> {
    const isFirst = this.#worker === null;
    try {
      return await this.#runOnce(name, input, options);
    } catch (error) {
      if (error instanceof WorkerKilledError)
        throw new CommandError(error.message, EXIT.inconclusive);
      if (!isOutOfHeap(error as Error)) throw error;
      if (!isFirst) return this.run(name, input, options);
      throw new HeapExhaustedError(input.subject.file);
    }
  }

  async #runOnce<N extends JobName>(
    name: N,
    input: JobInput<N>,
    { timeMs, onPart = () => undefined }: JobOptions,
  ): Promise<JobEnd<JobResult<N>>> {
    if (this.#signal.aborted) return { ended: 'interrupted' };
    // A worker cannot load the TypeScript sources, so without a build the job runs in this thread.
    if (RUNS_FROM_SOURCE) {
      const job = JOBS[name] as (
        input: unknown,
        onPart: (part: unknown) => void,
      ) => Promise<JobResult<N>>;
      return { ended: 'done', value: await job(input, onPart) };
    }
    const worker = (this.#worker ??= startWorker(workerUrl('background')));
    return new Promise((resolve, reject) => {
      const end = (ended: 'interrupted' | 'time'): void => {
        settle();
        void this.close();
        resolve({ ended });
      };
      const onAbort = (): void => {
        end('interrupted');
      };
      const onMessage = (reply: JobReply | PhaseMessage): void => {
        if ('phase' in reply) return;
        if ('part' in reply) {
          onPart(reply.part);
          return;
        }
        settle();
        if ('error' in reply) reject(deserializeError(reply.error));
        else resolve({ ended: 'done', value: reply.value as JobResult<N> });
      };
      const onError = (error: Error): void => {
        settle();
        void this.close();
        reject(error);
      };
      const timer =
        timeMs === null
          ? null
          : setTimeout(() => {
              end('time');
            }, timeMs);
      const settle = (): void => {
        if (timer !== null) clearTimeout(timer);
        this.#signal.removeEventListener('abort', onAbort);
        worker.off('message', onMessage);
        worker.off('error', onError);
        // An idle worker must not keep the process alive, even if the command ends with an error.
        worker.unref();
      };
      this.#signal.addEventListener('abort', onAbort);
      worker.ref();
      worker.on('message', onMessage);
      worker.on('error', onError);
      worker.postMessage({ name, input } satisfies JobMessage);
    });
  }

  /** Terminates the worker, even during a job. */
  async close(): Promise<void> {
    const worker = this.#worker;
    this.#worker = null;
    await worker?.terminate();
  }
}

export function serializeError(error: unknown): ErrorData {
  if (!(error instanceof Error))
    return { name: 'Error', message: String(error), stack: '', exitCode: null };
  const { name, message, stack } = error;
  const exitCode = error instanceof CommandError ? error.exitCode : null;
  return { name, message, stack: stack ?? '', exitCode };
}

function deserializeError({ name, message, stack, exitCode }: ErrorData): Error {
  if (exitCode !== null) return new CommandError(message, exitCode);
  return Object.assign(new Error(message), { name, stack });
}
