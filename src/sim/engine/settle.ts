import { executionAsyncId, unwindAsyncContexts } from '../../node-internals/host/async-contexts.ts';
import { AmbientGuard } from '../guard/guard.ts';
import type { NodeHost } from './node-host.ts';
import { runPromiseJobs } from './promise-jobs.ts';

/**
 * Lets ticks and promise jobs of a node run before the next event, as Node does; what they throw is the node's crash, and those that
 * are left still run. False where that is impossible: within a promise job.
 */
export function settle(host: NodeHost): boolean {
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
  unwindAsyncContexts(outside, (work) => AmbientGuard.asTool(work));
}
