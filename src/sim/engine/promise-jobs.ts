import { findQueueRunner } from '../host/index.ts';

type OnRejection = (reason: unknown, promise: unknown) => void;

interface HostProcess {
  on(event: 'unhandledRejection', listener: OnRejection): void;
  off(event: 'unhandledRejection', listener: OnRejection): void;
  listeners(event: 'unhandledRejection'): OnRejection[];
}

function getHostProcess(): HostProcess | undefined {
  return (globalThis as unknown as { readonly process?: HostProcess }).process;
}

// eslint-disable-next-line determinism/no-module-state -- It is false again before any job runs.
let isProbing = false;

/** True while {@link runPromiseJobs} creates its own promises, which no program's code waits for. */
export function isCreatingProbe(): boolean {
  return isProbing;
}

/**
 * Synchronously runs all pending promise jobs. Returns false if that is impossible: inside a
 * promise job (after an `await`), where the queue cannot be re-entered, and in browsers.
 */
export function runPromiseJobs(): boolean {
  const run = findQueueRunner();
  if (run === undefined) return false;
  let ran = false;
  isProbing = true;
  void Promise.resolve().then(() => {
    ran = true;
  });
  isProbing = false;
  run();
  return ran;
}

/** The real `setImmediate`, captured before a test can install fake timers. */
const hostImmediate = globalThis.setImmediate;

// eslint-disable-next-line determinism/no-module-state -- It is false again when the macrotask ends.
let isInOwnMacrotask = false;

/** True inside {@link onNextMacrotask}, where no promise job of the host program is pending. */
export function ownsJobQueue(): boolean {
  return isInOwnMacrotask;
}

/** Calls `work` in a new macrotask of the real event loop, where {@link runPromiseJobs} works. */
export function onNextMacrotask<T>(work: () => T | Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    hostImmediate(() => {
      isInOwnMacrotask = true;
      try {
        resolve(work());
      } catch (error) {
        // Reject with the thrown value, even if it is not an Error.
        // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors
        reject(error);
      }
      isInOwnMacrotask = false;
    });
  });
}

/**
 * Sends unhandled rejections only to `listener` until the returned function is called. Otherwise a
 * test runner would report a simulated node's rejection as a test error.
 */
export function listenToRejections(
  listener: (reason: unknown, promise: unknown, others: readonly OnRejection[]) => void,
): () => void {
  const host = getHostProcess();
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

// Install at most one listener per macrotask. Nested listeners would restore each other in the
// wrong order.
// eslint-disable-next-line determinism/no-module-state
let isIgnoring = false;

/**
 * Until the next macrotask, ignores unhandled rejections with an error that the run has already
 * thrown. They would otherwise crash the process before the run's error is reported.
 */
export function ignoreRejections(wasThrown: (reason: unknown) => boolean): void {
  // Browsers have no `unhandledRejection` listeners to replace.
  if (typeof hostImmediate !== 'function' || isIgnoring) return;
  isIgnoring = true;
  const stop = listenToRejections((reason, promise, others) => {
    if (wasThrown(reason)) return;
    if (others.length === 0) throw reason;
    for (const other of others) other(reason, promise);
  });
  hostImmediate(() => {
    isIgnoring = false;
    stop();
  });
}
