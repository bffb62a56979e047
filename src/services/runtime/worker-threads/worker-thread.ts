import {
  drainMicrotasks,
  ProcessExit,
  type MachineFiles,
  type NodeEnv,
  type NodeHost,
  type NodeProgram,
  type SocketOwner,
  type TcpEnd,
  type TcpListener,
  type TcpMachine,
  type UncaughtOrigin,
} from '../../../sim/index.ts';
import { toRejectionError } from '../process/rejection-error.ts';
import { ProcessContext } from '../process-context.ts';
import { overlay } from './overlay.ts';

const MAX_HARMLESS_BLOCK_US = 100_000;

/** A pending event of a thread. It runs early if the main thread blocks to wait for it. */
export interface ThreadTask {
  readonly thread: WorkerThread;
  readonly atUs: number;
  readonly callback: () => void;
}

/** The state that all threads of a process share. */
export interface ThreadScheduler {
  readonly main: ProcessContext;
  readonly tasks: Set<ThreadTask>;
  readonly threads: Set<WorkerThread>;
  /** The worker whose code is running, or null for the main thread. */
  current: WorkerThread | null;
}

export interface ThreadProgram extends NodeProgram {
  readonly process: NodeJS.Process;
  readonly exitCode: number | null;
}

/** Called once. `uncaught` holds the error that ended the thread, if one did. */
type OnEnd = (exitCode: number, uncaught: { readonly error: unknown } | null) => void;

/**
 * Runs a second program on the node of a process. The program sees the machine through views that
 * turn its timers, I/O, errors and exit into those of a thread. A forked process runs this way too.
 */
export class WorkerThread {
  readonly context: ProcessContext;
  /** Null until the thread has started. */
  program: ThreadProgram | null = null;
  /** True for a cluster worker, which may listen on the same port as the other workers. */
  sharesPorts = false;
  readonly #scheduler: ThreadScheduler;
  readonly #processEnv: NodeEnv;
  readonly #onEnd: OnEnd;
  readonly #timers = new Map<string, ThreadTask>();
  readonly #sockets = new Set<TcpEnd>();
  readonly #listeners = new Set<TcpListener>();

  constructor(scheduler: ThreadScheduler, onEnd: OnEnd) {
    const { main } = scheduler;
    this.#scheduler = scheduler;
    this.#processEnv = main.env;
    this.#onEnd = onEnd;
    scheduler.threads.add(this);
    const env = this.#viewEnv(main.env);
    this.context = Object.assign(new ProcessContext(main.machines, main.tcp.host.env!), {
      env,
      host: this.#viewHost(main.host, env),
      tcp: this.#viewTcp(main.tcp),
      files: this.#viewFiles(main.files),
      descriptors: main.descriptors,
    });
  }

  get isRunning(): boolean {
    return this.#scheduler.threads.has(this) && this.#scheduler.main.host.env === this.#processEnv;
  }

  get hasSockets(): boolean {
    return [...this.#sockets].some(({ owner }) => owner !== null);
  }

  /** Runs `callback` as a later event of this thread. */
  schedule(name: string, atUs: number, callback: () => void): ThreadTask {
    const { main, tasks } = this.#scheduler;
    const task = this.#addTask(atUs, callback);
    const deliver = (): void => {
      this.runTask(task);
    };
    main.tcp.notify({ name, number: 0, shouldDeliver: () => tasks.has(task), deliver }, atUs);
    return task;
  }

  #addTask(atUs: number, callback: () => void): ThreadTask {
    const task = { thread: this, atUs, callback };
    if (this.isRunning) this.#scheduler.tasks.add(task);
    return task;
  }

  /** Does nothing if the task has already run. */
  runTask(task: ThreadTask, callback: () => void = task.callback): void {
    if (this.#scheduler.tasks.delete(task)) this.#runEvent(callback);
  }

  #runEvent(callback: () => void): void {
    if (!this.isRunning) return;
    const { host } = this.context;
    host.act(callback);
    if (drainMicrotasks(host)) host.onQuiet?.();
    // Promise jobs must wait for the blocked main thread, and may be the thread's last work.
    else if (callback !== noop) this.schedule('worker', host.nowUs, noop);
  }

  fail(error: unknown, origin: UncaughtOrigin = 'uncaughtException', promise?: unknown): void {
    if (error instanceof ProcessExit || !this.isRunning) return;
    if (this.context.host.interceptError?.(error, origin, promise) === true) return;
    if (this.context.host.onUncaught?.(error, origin, promise) !== true)
      this.end(this.program?.exitCode ?? 1, {
        error: promise === undefined ? error : toRejectionError(error),
      });
  }

  end(exitCode: number, uncaught: Parameters<OnEnd>[1] = null): void {
    const { threads, tasks } = this.#scheduler;
    if (!threads.delete(this)) return;
    for (const task of tasks) if (task.thread === this) tasks.delete(task);
    for (const listener of this.#listeners) listener.close();
    for (const socket of this.#sockets) if (socket.owner !== null) socket.close();
    this.#onEnd(exitCode, uncaught);
  }

  #viewHost(host: NodeHost, env: NodeEnv): NodeHost {
    const startUs = host.nowUs;
    const isRunning = (): boolean => this.isRunning;
    return overlay(host, {
      ownGlobals: undefined,
      onUncaught: undefined,
      onQuiet: undefined,
      interceptError: undefined,
      loop: undefined,
      get env() {
        return isRunning() ? (env as NodeHost['env']) : null;
      },
      get status() {
        return isRunning() ? host.status : 'down';
      },
      act: (action) => {
        const { current } = this.#scheduler;
        const { ownGlobals } = host;
        this.#scheduler.current = this;
        host.ownGlobals = this.context.host.ownGlobals ?? ownGlobals;
        try {
          host.act(action);
        } finally {
          this.#scheduler.current = current;
          host.ownGlobals = ownGlobals;
        }
      },
      fail: (error, origin, promise) => {
        this.fail(error, origin, promise);
      },
      crash: () => {
        this.end(this.program?.exitCode ?? 1);
      },
      compute: (forUs) => {
        host.compute(forUs);
        // Loading packages reads the clock often enough to count as polling.
        if (host.aheadUs <= MAX_HARMLESS_BLOCK_US || host.simulation.nowUs === startUs) return;
        host.simulation.limits.tolerate({
          node: host.name,
          feature: 'a blocked worker thread',
          message: `A worker thread or forked process of ${host.name} sleeps or polls the clock, which blocks the whole service in the simulation. Wait with a timer instead.`,
        });
      },
    });
  }

  #viewEnv(env: NodeEnv): NodeEnv {
    const { main, tasks } = this.#scheduler;
    return overlay(env, {
      setTimer: (name, delayUs) => {
        const { nowUs, clock } = main.host;
        const pending = this.#timers.get(name);
        if (pending !== undefined) tasks.delete(pending);
        // The clock may change its rate later. A timer that fires too early is simply set again.
        const dueUs = clock.trueTimeOf(env.monotonicUs() + delayUs, nowUs);
        const atUs = Math.max(nowUs, Math.min(dueUs, nowUs + delayUs));
        const fire = (): unknown => this.program?.onTimer?.(name);
        this.#timers.set(name, this.schedule(`worker ${name}`, atUs, fire));
      },
    });
  }

  #viewTcp(tcp: TcpMachine): TcpMachine {
    const adopt = (end: TcpEnd): TcpEnd => {
      for (const socket of this.#sockets) if (socket.owner === null) this.#sockets.delete(socket);
      this.#sockets.add(end);
      if (end.owner !== null) end.owner = this.#viewOwner(end.owner);
      if (!this.isRunning) end.close();
      return end;
    };
    return overlay(tcp, {
      notify: (notification, atUs = tcp.nowUs) => {
        this.schedule(notification.name, atUs, () => {
          if (notification.shouldDeliver()) notification.deliver();
        });
      },
      connect: (...args) => adopt(tcp.connect(...args)),
      listen: (options, backlog, onConnection) => {
        const listener = tcp.listen(
          this.sharesPorts ? { ...options, reusePort: true } : options,
          backlog,
          (end) => {
            this.#runEvent(() => {
              onConnection(end);
            });
            adopt(end);
          },
        );
        if (!this.isRunning) listener?.close();
        else if (listener !== null) this.#listeners.add(listener);
        return listener;
      },
    });
  }

  #viewOwner(owner: SocketOwner): SocketOwner {
    const forward =
      <A extends unknown[]>(method: (...args: A) => void) =>
      (...args: A): void => {
        this.#runEvent(() => {
          method(...args);
        });
      };
    return {
      connected: forward(owner.connected.bind(owner)),
      received: forward(owner.received.bind(owner)),
      ended: forward(owner.ended.bind(owner)),
      failed: forward(owner.failed.bind(owner)),
      writable: forward(owner.writable.bind(owner)),
    };
  }

  #viewFiles(files: MachineFiles): MachineFiles {
    const { env, host } = this.#scheduler.main;
    return overlay(files, {
      isRunning: () => this.isRunning,
      assertRunning: () => {
        if (!this.isRunning) throw new ProcessExit('the thread has ended');
      },
      beforeChange: (_, change) => {
        files.beforeChange(env, change);
      },
      scheduleCall: (name, call, delayUs) => {
        const task = this.#addTask(host.nowUs + (delayUs ?? 0), call);
        const run = (): void => {
          this.runTask(task);
        };
        files.scheduleCall(name, run, delayUs);
      },
      sync: (inode, scope, onDone) => {
        const task = this.#addTask(host.nowUs, () => {
          onDone(files.syncNow(inode, scope));
        });
        files.sync(inode, scope, (fails) => {
          this.runTask(task, () => {
            onDone(fails);
          });
        });
      },
    });
  }
}

const noop = (): undefined => undefined;
