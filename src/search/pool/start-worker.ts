import { Worker } from 'node:worker_threads';

import { IsolatedWorker, type WorkerLike } from '../../services/threads/isolated-worker.ts';
import { listUserModules } from './loaded-modules.ts';

/**
 * Starts a worker and passes it the user's modules as `workerData.modules`. The user's code can
 * allocate anything, so it runs in a child process. The bundled protocols use a plain thread, which
 * starts faster.
 */
export function startWorker(url: URL, data: object = {}): WorkerLike {
  const workerData = { ...data, modules: listUserModules() };
  return workerData.modules.length === 0
    ? new Worker(url, { workerData })
    : new IsolatedWorker(url, workerData);
}
