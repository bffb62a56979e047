// Overview: Worker threads on the simulated event loop. Each is a second program on the node of its
// process (`worker-thread.ts`), and the threads take turns event by event. While the main thread
// blocks in `Atomics.wait`, the events of the workers run inside that call.

import { AsyncResource } from 'node:async_hooks';
import { promiseHooks } from 'node:v8';

import { hostNextTick } from '../../../sim/host/index.ts';
import { drainMicrotasks, ProcessExit } from '../../../sim/index.ts';
import { LockTable } from '../../node-internals/index.ts';
import type { Subscription } from '../globals/broadcast-channel.ts';
import type { Mailbox } from './thread-messages.ts';
import type { Clocks } from '../globals/clocks.ts';
import { handledLate } from '../isolation/host-redirects.ts';
import type { ProcessContext } from '../process-context.ts';
import { rejectFeature } from '../built-ins/unsupported-apis.ts';
import { overlay } from './overlay.ts';
import { WorkerThread, type ThreadScheduler, type ThreadTask } from './worker-thread.ts';

/**
 * When ticks run inside a promise job, Node.js reports rejections whose handlers the next jobs would
 * still attach. This holds them back, and reports those that remain unhandled in a later event.
 */
class EarlyRejections {
  #held: Map<unknown, unknown> | null = null;

  /** Returns false if rejections are not being held. */
  hold(reason: unknown, promise: unknown): boolean {
    this.#held?.set(promise, reason);
    return this.#held !== null;
  }

  /** Holds rejections until the returned function is called. */
  start({ host, tcp }: ProcessContext): () => void {
    const held = new Map<unknown, unknown>();
    this.#held = held;
    const deliver = (): void => {
      for (const [promise, reason] of held)
        if (!handledLate.has(promise as object)) host.fail(reason, 'unhandledRejection', promise);
    };
    return () => {
      if (this.#held !== held) return;
      this.#held = null;
      if (held.size > 0)
        tcp.notify({ name: 'rejections', number: 0, shouldDeliver: () => true, deliver });
    };
  }
}

/** A call of `Atomics.wait` or `Atomics.waitAsync` that has not been woken. */
export interface Waiter {
  readonly memory: object;
  readonly byteOffset: number;
  readonly wake: (notifier: object) => void;
}

/** Unwinds an `exit` listener that waits for a worker that cannot run yet. */
class AbandonedWait extends Error {}

/** The time for which workers may finish their work when the process exits. */
const EXIT_GRACE_US = 1_000_000;

/** The threads of one process. */
export class ThreadGroup implements ThreadScheduler {
  readonly main: ProcessContext;
  readonly tasks: Set<ThreadTask> = new Set();
  readonly threads: Set<WorkerThread> = new Set();
  readonly waiters: Set<Waiter> = new Set();
  readonly locks: LockTable = new LockTable();
  readonly broadcasts: Set<Subscription> = new Set();
  /** The receiver of `postMessageToThread` in each thread, by its ID. */
  readonly mailboxes: Map<number, Mailbox> = new Map();
  current: WorkerThread | null = null;
  /** The number of workers that have been started, which is also the last thread ID. */
  startedCount = 0;
  readonly clocks: Clocks;
  readonly #rejections = new EarlyRejections();
  #exit: 'no' | 'listening' | 'unfinished' | 'deferred' = 'no';

  constructor(main: ProcessContext, clocks: Clocks) {
    this.main = main;
    this.clocks = clocks;
    main.onReuse(() => {
      this.locks.clear();
      this.broadcasts.clear();
    });
  }

  add(onEnd: ConstructorParameters<typeof WorkerThread>[1]): WorkerThread {
    this.startedCount += 1;
    const { main } = this;
    main.host.interceptError = (error, origin, promise) => {
      // The exit has already been handled by the thread that threw this.
      if (error instanceof ProcessExit) return true;
      if (promise !== undefined && this.#rejections.hold(error, promise)) return true;
      this.current?.fail(error, origin, promise);
      return this.current !== null || this.#exit === 'deferred';
    };
    return new WorkerThread(this, (...ending) => {
      this.locks.dropExited();
      onEnd(...ending);
    });
  }

  /** Blocks the main thread until `isWoken` returns true or `timeoutUs` has passed. */
  wait(isWoken: () => boolean, timeoutUs: number): void {
    const { host } = this.main;
    const untilUs = host.nowUs + timeoutUs;
    // A switch of threads clears the `AsyncLocalStorage` values of the current resource.
    const canDrain = new AsyncResource('AsyncResource').runInAsyncScope(() =>
      this.#runWorkers(isWoken, untilUs),
    );
    if (!canDrain && this.#exit !== 'no') this.#exit = 'unfinished';
    if (isWoken()) return;
    const hasSockets = [...this.threads].some((thread) => thread.hasSockets);
    if (canDrain && !hasSockets) {
      this.clocks.wait(Math.max(0, untilUs - host.nowUs));
      return;
    }
    const feature = `Atomics.wait for a worker thread that ${canDrain ? 'uses the network' : 'awaits a promise'}`;
    const advice = 'Use Atomics.waitAsync or a message instead.';
    if (this.#exit === 'no' && timeoutUs === Infinity)
      throw rejectFeature(this.main, feature, advice);
    if (this.#exit === 'no' || hasSockets)
      this.#tolerate(`uses ${feature}, which times out at once in the simulation. ${advice}`);
    if (this.#exit === 'no') return;
    throw new AbandonedWait();
  }

  /** Returns false if the workers' promise jobs could not run, because this call is inside one. */
  #runWorkers(isDone: () => boolean, untilUs: number): boolean {
    const { main } = this;
    const heldTicks: (() => void)[] = [];
    const outer = main.heldTicks;
    main.heldTicks = heldTicks;
    const release = this.#rejections.start(main);
    try {
      const canDrain = this.#drainMainThread();
      if (canDrain) release();
      while (!isDone() && !main.hasEnded) {
        const task = this.#findNextTask();
        if (task === undefined || task.atUs > untilUs) break;
        this.clocks.wait(Math.max(0, task.atUs - main.host.nowUs));
        task.thread.runTask(task);
      }
      return canDrain;
    } finally {
      release();
      main.heldTicks = outer;
      for (const tick of heldTicks) hostNextTick(tick);
    }
  }

  /** All threads share V8's job queue, so the main thread's jobs cannot be left in it. */
  #drainMainThread(): boolean {
    const { host } = this.main;
    if (this.#exit !== 'no') {
      const thaw = this.#freeze();
      const canDrain = drainMicrotasks(host);
      thaw();
      return canDrain;
    }
    let jobs = 0;
    const stop = promiseHooks.onBefore(() => (jobs += 1)) as () => void;
    const canDrain = drainMicrotasks(host);
    stop();
    // `drainMicrotasks` adds one job of its own.
    if (jobs > 1)
      this.#tolerate(
        'waits for a worker thread with Atomics.wait while promise callbacks are due. They run during the wait in the simulation. Use Atomics.waitAsync or a message instead.',
      );
    return canDrain;
  }

  #findNextTask(): ThreadTask | undefined {
    let next: ThreadTask | undefined;
    for (const task of this.tasks) if (next === undefined || task.atUs < next.atUs) next = task;
    return next;
  }

  #tolerate(problem: string): void {
    const { name: node, simulation } = this.main.host;
    simulation.limits.tolerate({ node, feature: 'Atomics.wait', message: `${node} ${problem}` });
  }

  /** Makes the main thread look ended, so that its remaining jobs can do no I/O. */
  #freeze(): () => void {
    const { main } = this;
    const { env } = main;
    main.env = overlay(env, { setTimer: () => undefined });
    return () => {
      main.env = env;
    };
  }

  /** Runs one of the main thread's `exit` listeners, which may flush a worker. */
  runExitListener(listener: () => void): void {
    if (this.#exit === 'no') this.#exit = 'listening';
    try {
      listener();
    } catch (error) {
      if (!(error instanceof AbandonedWait)) throw error;
    }
  }

  /**
   * Calls `end` to end the process. If an `exit` listener has waited for workers inside a promise
   * job, they first finish their work in a tick, where their own promise jobs can run.
   */
  endProcess(end: () => void): void {
    if (this.#exit === 'deferred') return;
    if (this.#exit !== 'unfinished') {
      end();
      return;
    }
    this.#exit = 'deferred';
    const thaw = this.#freeze();
    hostNextTick(() => {
      thaw();
      this.#runWorkers(() => false, this.main.host.nowUs + EXIT_GRACE_US);
      end();
    });
  }
}
