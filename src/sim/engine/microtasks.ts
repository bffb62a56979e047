import { executionAsyncId, unwindAsyncContexts } from '../host/index.ts';
import { AmbientGuard } from '../guard/guard.ts';
import type { NodeHost } from './node-host.ts';
import { runPromiseJobs } from './promise-jobs.ts';

/**
 * Runs a node's pending ticks and promise jobs before the next event, as Node.js does. If one
 * throws, the node handles it as an uncaught exception and the rest still run. Returns false when
 * called inside a promise job, where this is impossible.
 */
export function drainMicrotasks(host: NodeHost): boolean {
  const outside = executionAsyncId();
  const jobs = { areDone: false, ran: false };
  while (!jobs.areDone)
    host.act(() => {
      try {
        jobs.ran = runPromiseJobs();
        jobs.areDone = true;
      } finally {
        if (!jobs.areDone) leaveContexts(outside);
      }
    });
  return jobs.ran;
}

/** Returns to the async context `outside` after a tick has thrown or was interrupted. */
export function leaveContexts(outside: number): void {
  unwindAsyncContexts(outside, (work) => AmbientGuard.runUnguarded(work));
}
