// Ticks and microtasks wait in the host's queues, which outlive a process. V8 offers no way to drop
// promise jobs, so those still run, but the simulated network, disk and timers ignore them.

import { hostNextTick, hostQueueMicrotask } from '../../../node-internals/host/originals.ts';
import type { Site } from '../site.ts';

type Callback = (...args: unknown[]) => unknown;

/** `process.nextTick`, whose callbacks are dropped once the process has ended. */
export function createNextTick(site: Site): typeof process.nextTick {
  const run = (callback: Callback, args: unknown[]): void => {
    if (!site.isLeft) callback(...args);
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
export function createQueueMicrotask(site: Site): typeof queueMicrotask {
  return (callback) => {
    if (typeof callback !== 'function') hostQueueMicrotask(callback);
    hostQueueMicrotask(() => {
      try {
        if (!site.isLeft) callback();
      } catch (error) {
        site.host.fail(error);
      }
    });
  };
}
