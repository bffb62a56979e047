// Ticks and microtasks wait in the host's queues, which outlive a process. V8 offers no way to drop
// promise jobs, so those still run, but the simulated network, disk and timers ignore them.

import { hostNextTick, hostQueueMicrotask } from '../../../sim/host/index.ts';
import type { ProcessContext } from '../process-context.ts';

type Callback = (...args: unknown[]) => unknown;

/** `process.nextTick`, whose callbacks are dropped once the process has ended. */
export function createNextTick(context: ProcessContext): typeof process.nextTick {
  const run = (callback: Callback, args: unknown[]): void => {
    if (context.heldTicks !== null) context.heldTicks.push(run.bind(null, callback, args));
    else if (!context.hasEnded) callback(...args);
  };
  return function nextTick(callback, ...args: unknown[]) {
    // The host throws the error for an invalid callback.
    if (typeof callback !== 'function') hostNextTick(callback);
    hostNextTick(run, callback, args);
  };
}

/**
 * Creates `queueMicrotask`. It catches errors, which would otherwise reach the host's
 * `uncaughtException` listeners.
 */
export function createQueueMicrotask(context: ProcessContext): typeof queueMicrotask {
  return (callback) => {
    if (typeof callback !== 'function') hostQueueMicrotask(callback);
    hostQueueMicrotask(() => {
      try {
        if (!context.hasEnded) callback();
      } catch (error) {
        context.host.fail(error);
      }
    });
  };
}
