import { EventEmitter } from 'node:events';

/**
 * Creates the `cluster` module. A process is a worker if NODE_UNIQUE_ID is set, as a real primary
 * would set it.
 */
export function createClusterModule(process: NodeJS.Process, fork: () => never): object {
  const id = process.env['NODE_UNIQUE_ID'];
  const isWorker = id !== undefined;
  const worker = isWorker
    ? Object.assign(new EventEmitter(), {
        id: Number(id),
        process,
        exitedAfterDisconnect: undefined,
        isConnected: () => true,
        isDead: () => false,
        send: () => true,
      })
    : undefined;
  return Object.assign(new EventEmitter(), {
    isWorker,
    isMaster: !isWorker,
    isPrimary: !isWorker,
    worker,
    Worker: EventEmitter,
    workers: {},
    settings: {},
    SCHED_NONE: 1,
    SCHED_RR: 2,
    schedulingPolicy: 2,
    setupPrimary: () => undefined,
    setupMaster: () => undefined,
    disconnect: (done?: () => void) => done?.(),
    fork,
  });
}
