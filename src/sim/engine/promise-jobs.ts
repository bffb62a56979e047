import { findQueueRunner } from '../../node-internals/host/tick-queue.ts';

type OnRejection = (reason: unknown, promise: unknown) => void;

interface HostProcess {
  on(event: 'unhandledRejection', listener: OnRejection): void;
  off(event: 'unhandledRejection', listener: OnRejection): void;
  listeners(event: 'unhandledRejection'): OnRejection[];
}

function hostProcess(): HostProcess | undefined {
  return (globalThis as unknown as { readonly process?: HostProcess }).process;
}

/**
 * Runs every promise job that waits, and returns when none is left. False when that is impossible: within such a job itself
 * (after an `await`), where Node lets nobody go ahead of the others, and in browsers.
 */
export function runPromiseJobs(): boolean {
  const run = findQueueRunner();
  if (run === undefined) return false;
  let ran = false;
  void Promise.resolve().then(() => {
    ran = true;
  });
  run();
  return ran;
}

/** As it was before a test replaced the timers. */
const hostImmediate = globalThis.setImmediate;

/** Calls `work` in a turn of its own of the host's event loop: there {@link runPromiseJobs} works. */
export function inHostTurn<T>(work: () => T | Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    hostImmediate(() => {
      try {
        resolve(work());
      } catch (error) {
        // As it was thrown, whatever it is.
        // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors
        reject(error);
      }
    });
  });
}

/**
 * Until the returned function is called, promises that are rejected and that nobody waits for are told to `listener` alone: a
 * test runner would take a node's for its own.
 */
export function listenToRejections(
  listener: (reason: unknown, promise: unknown, others: readonly OnRejection[]) => void,
): () => void {
  const host = hostProcess();
  if (host?.listeners === undefined) return () => undefined;
  const others = host.listeners('unhandledRejection');
  for (const other of others) host.off('unhandledRejection', other);
  const listen: OnRejection = (reason, promise) => {
    listener(reason, promise, others);
  };
  host.on('unhandledRejection', listen);
  return () => {
    host.off('unhandledRejection', listen);
    for (const other of others) host.on('unhandledRejection', other);
  };
}

// One listener a turn, whatever runs are refused in it: each would put back the one before.
// eslint-disable-next-line determinism/no-module-state
let forgetting = false;

/**
 * For the rest of this turn, promises that are rejected with what a run has already thrown are told to nobody: the process would end
 * with them, and not with the run's own words.
 */
export function forgetRejections(wasThrown: (reason: unknown) => boolean): void {
  // In a browser nobody listens.
  if (typeof hostImmediate !== 'function' || forgetting) return;
  forgetting = true;
  const stop = listenToRejections((reason, promise, others) => {
    if (wasThrown(reason)) return;
    if (others.length === 0) throw reason;
    for (const other of others) other(reason, promise);
  });
  hostImmediate(() => {
    forgetting = false;
    stop();
  });
}
