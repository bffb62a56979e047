import type { ClusterSettings } from 'node:cluster';
import { EventEmitter } from 'node:events';
import type { AddressInfo, Server } from 'node:net';

import type { EventLoop } from '../../node-internals/index.ts';
import { addInnerObjects } from '../isolation/inner-objects.ts';
import type { WorkerThread } from '../worker-threads/worker-thread.ts';
import type { Fork, ForkedProcess, IpcEnd } from './fork.ts';

interface Control {
  kill(signal?: string): void;
  disconnect(): void;
}

const CONTROL = Symbol('control');

/** A worker as its primary sees it, or as it sees itself. */
class Worker extends EventEmitter {
  readonly id: number;
  readonly process: Partial<
    Pick<ForkedProcess, 'send' | 'connected'> & Pick<NodeJS.Process, 'exit'>
  >;
  state = 'none';
  exitedAfterDisconnect: boolean | undefined = undefined;

  /** A replica that acts as a worker has no primary, so it can only exit. */
  [CONTROL]: Control = {
    kill: () => {
      this.process.exit?.(0);
    },
    disconnect: () => undefined,
  };

  constructor(id: number, process: Worker['process']) {
    super();
    this.id = id;
    this.process = process;
  }

  /** A replica that acts as a worker has no primary, and its messages go nowhere. */
  send(...args: unknown[]): boolean {
    return this.process.send?.(...args) ?? true;
  }

  kill(signal?: string): void {
    this[CONTROL].kill(signal);
  }

  destroy(signal?: string): void {
    this.kill(signal);
  }

  disconnect(): this {
    this[CONTROL].disconnect();
    return this;
  }

  isConnected(): boolean {
    return this.process.connected ?? true;
  }

  isDead(): boolean {
    return this.state === 'dead';
  }
}

addInnerObjects({ Worker }, 'cluster');

/**
 * Creates the `cluster` module. A process is a worker if NODE_UNIQUE_ID is set, as a real primary
 * would set it.
 */
export function createClusterModule(process: NodeJS.Process, fork: Fork, loop: EventLoop): object {
  const id = process.env['NODE_UNIQUE_ID'];
  const isWorker = id !== undefined;
  const workers: Record<number, Worker> = {};
  const initialSettings: ClusterSettings = {};
  let lastId = 0;

  const setupPrimary = (settings: ClusterSettings = {}): void => {
    const defaults = {
      exec: process.argv[1],
      args: process.argv.slice(2),
      execArgv: process.execArgv,
      silent: false,
    };
    cluster.settings = { ...defaults, ...cluster.settings, ...settings };
    loop.scheduleCallback('cluster setup', () => cluster.emit('setup', cluster.settings));
  };
  const forkWorker = (env: NodeJS.ProcessEnv = {}): Worker => {
    if (cluster.settings.exec === undefined) setupPrimary();
    const { exec = '', args = [], ...options } = cluster.settings;
    lastId += 1;
    const report = (name: string, ...details: unknown[]): void => {
      worker.state = name;
      worker.emit(name, ...details);
      cluster.emit(name, worker, ...details);
    };
    const later = loop.createScheduler();
    let leave = (): void => undefined;
    const { child, thread } = fork(
      exec,
      args,
      { ...options, env: { ...process.env, ...env, NODE_UNIQUE_ID: String(lastId) } },
      (own, ownThread) => {
        later('worker online', () => {
          report('online');
        });
        leave = joinCluster(own, ownThread, {
          onListening: (address) => {
            later('worker listening', () => {
              report('listening', address);
            });
          },
          onLeave: () => (worker.exitedAfterDisconnect = true),
        });
      },
    );
    const kill = (signal?: string): void => {
      child.kill(signal);
    };
    const disconnect = (): void => {
      worker.exitedAfterDisconnect = true;
      thread.schedule('disconnect', thread.context.host.nowUs, () => {
        leave();
      });
    };
    const worker = new Worker(lastId, child);
    worker[CONTROL] = { kill, disconnect };
    workers[worker.id] = worker;
    child.on('error', (error) => worker.emit('error', error));
    child.on('message', (message) => {
      worker.emit('message', message);
      cluster.emit('message', worker, message);
    });
    child.on('disconnect', () => {
      worker.exitedAfterDisconnect ??= false;
      report('disconnect');
    });
    child.on('exit', (code, signal) => {
      Reflect.deleteProperty(workers, worker.id);
      worker.state = 'dead';
      worker.emit('exit', code, signal);
      cluster.emit('exit', worker, code, signal);
    });
    process.nextTick(() => cluster.emit('fork', worker));
    return worker;
  };
  const disconnectAll = (done: () => void = () => undefined): void => {
    const connected = Object.values(workers).filter((worker) => worker.isConnected());
    const waits = connected.map((worker) => EventEmitter.once(worker, 'disconnect'));
    for (const worker of connected) worker.disconnect();
    void Promise.all(waits).then(() => {
      done();
    });
  };

  const cluster = Object.assign(new EventEmitter(), {
    isWorker,
    isMaster: !isWorker,
    isPrimary: !isWorker,
    worker: isWorker ? new Worker(Number(id), process) : undefined,
    Worker,
    workers,
    settings: initialSettings,
    SCHED_NONE: 1,
    SCHED_RR: 2,
    schedulingPolicy: 2,
    setupPrimary,
    setupMaster: setupPrimary,
    disconnect: disconnectAll,
    fork: forkWorker,
  });
  return cluster;
}

/**
 * Makes a forked process a cluster worker. Returns the function that closes its servers and then
 * disconnects it.
 */
function joinCluster(
  process: NodeJS.Process,
  thread: WorkerThread,
  primary: { onListening(address: object): void; onLeave(): void },
): () => void {
  const ipc = process as unknown as IpcEnd;
  const { worker } = process.getBuiltinModule('node:cluster') as unknown as { worker: Worker };
  const { prototype } = process.getBuiltinModule('node:net').Server;
  const listen = Reflect.get(prototype, 'listen') as (...args: unknown[]) => Server;
  const servers = new Set<Server>();
  delete process.env['NODE_UNIQUE_ID'];
  thread.sharesPorts = true;
  prototype.listen = function (this: Server, ...args: unknown[]) {
    this.once('listening', () => {
      servers.add(this);
      const { address, port, family } = this.address() as AddressInfo;
      primary.onListening({ address, port, addressType: family === 'IPv6' ? 6 : 4 });
    });
    return listen.apply(this, args);
  };
  const leave = (): void => {
    worker.exitedAfterDisconnect = true;
    primary.onLeave();
    const closed = [...servers].map((server) => new Promise((resolve) => server.close(resolve)));
    void Promise.all(closed).then(() => {
      if (ipc.connected) ipc.disconnect();
    });
  };
  const kill = (): void => {
    worker.once('disconnect', () => process.exit(0));
    leave();
  };
  worker.state = 'online';
  worker[CONTROL] = { kill, disconnect: leave };
  // A listener on `process` would consume the messages that wait for the worker's own.
  worker.on('newListener', (name: string) => {
    if (name === 'message' && worker.listenerCount(name) === 0)
      ipc.on(name, (message) => worker.emit(name, message));
  });
  ipc.once('disconnect', () => {
    worker.emit('disconnect');
    if (worker.exitedAfterDisconnect !== true) process.exit(0);
  });
  return leave;
}
