import { AsyncTasks } from './async-tasks.ts';
import { NodeClock } from './clock.ts';
import { BusyPeriod } from './busy-period.ts';
import type { DiskError, Message, NodeEnv, NodeFactory, NodeId, NodeProgram, Task } from './env.ts';
import { CLOCK, CRASH, HANDOVER, PAUSE, PRINT, RESUME } from './event-kind.ts';
import { AmbientAccessError, AmbientGuard } from '../guard/guard.ts';
import { IncarnationEnv } from './node-env.ts';
import { ProcessExit, type CrashCause, type Intake, type SocketFaults } from './ports.ts';
import { drainMicrotasks } from './microtasks.ts';
import type { Simulation } from './simulation.ts';
import { TaskRunner, type RunningTask } from './tasks.ts';
import { NamedTimers } from './timers.ts';
import { toError } from '../../util/index.ts';

/**
 * The status of a node. A `paused` node is alive but not running, as after SIGSTOP or in a long
 * garbage collection, and its events are buffered.
 */
export type NodeStatus = 'down' | 'up' | 'paused';

/** The way in which an error escaped the program, named after the Node.js `process` event. */
export type UncaughtOrigin = 'uncaughtException' | 'unhandledRejection';

/** An event that was buffered because its node was paused or busy. */
export interface BacklogEvent {
  readonly kind: number;
  readonly peer: number;
  readonly a: number;
  readonly digest: number;
  readonly payload: unknown;
  /** The trace row that caused the event. */
  readonly cause: number;
}

/**
 * The event loop of a program that has one of its own, such as a Node.js service.
 * @internal
 */
export interface ProgramLoop {
  /** How long the program has computed since it started. */
  readonly busyUs: number;
  /** Returns the index of the waiting event to deliver next. `backlog` is not empty. */
  pickNext(backlog: readonly BacklogEvent[]): number;
  /** Called after each event, once its ticks and promise jobs have run. */
  endEvent(): void;
  resume(pausedAtUs: number): void;
}

/**
 * A simulated machine. It keeps the state that outlives a crash of its process: its name, clock and
 * call counter.
 */
export class NodeHost {
  readonly simulation: Simulation;
  readonly id: NodeId;
  readonly name: string;
  readonly clock: NodeClock;
  status: NodeStatus = 'down';
  /** The number of processes that the node has run. Events for an earlier one are dropped. */
  incarnation = 0;
  /** The number of times that the node has booted. It is lower after {@link replaceProcess}. */
  boots = 0;
  /** The running program, or null while the node is down. */
  program: NodeProgram | null = null;
  env: IncarnationEnv | null = null;
  /** Whether a fault holds the machine down, so that attempts to start it have no effect. */
  keptDown = false;
  /** Whether new events must be buffered, because the node is paused or busy or has a backlog. */
  buffering = false;
  /**
   * The capacity limit in front of the program. If null, every message is delivered immediately.
   */
  intake: Intake | null = null;
  /**
   * The CPU time that the process has used in the current event, by which it is ahead of simulated
   * time.
   */
  aheadUs = 0;
  /** The program's handler for uncaught errors. If it returns true, the node does not crash. */
  onUncaught?:
    | ((error: unknown, origin: UncaughtOrigin, promise?: unknown) => boolean)
    | undefined = undefined;
  /**
   * Sees every error first, because it may belong to a worker thread. Returns true if it is handled.
   * @internal
   */
  interceptError?:
    | ((error: unknown, origin: UncaughtOrigin, promise?: unknown) => boolean)
    | undefined = undefined;
  /** Called after each socket or file event, once its ticks and promise jobs have run. */
  onQuiet?: (() => void) | undefined = undefined;
  /**
   * The program's replacements for the real globals. Without them, using the real clock or I/O is
   * an error.
   */
  ownGlobals?: object | undefined = undefined;
  /** The machine's TCP stack. Undefined if the simulation does not use TCP. */
  sockets?: SocketFaults | undefined = undefined;
  /** The program's event loop. If undefined, buffered events are delivered in arrival order. */
  loop?: ProgramLoop | undefined = undefined;
  /**
   * Maps the delay of a named timer to a shorter one, in this process and in later ones.
   * @internal
   */
  timerLimits: Map<string, (delayUs: number) => number> | undefined = undefined;
  timers: NamedTimers;
  tasks: TaskRunner;
  asyncTasks: AsyncTasks;
  readonly #factory: NodeFactory;
  #calls = 0;
  #hasReplacedProcess = false;
  #pausedAtUs = 0;
  #backlog: BacklogEvent[] = [];
  /** Whether a SIGTERM arrived while the process was paused or busy. */
  #isStopPending = false;
  #busyPeriod: BusyPeriod | null = null;
  #onCrash: ((cause: CrashCause) => void) | null = null;

  constructor(simulation: Simulation, id: NodeId, name: string, factory: NodeFactory) {
    this.simulation = simulation;
    this.id = id;
    this.name = name;
    this.clock = new NodeClock();
    this.#factory = factory;
    this.timers = new NamedTimers(this);
    this.tasks = new TaskRunner(this);
    this.asyncTasks = new AsyncTasks(this);
  }

  /** Equivalent to `status === 'down'` but faster, because it is checked for every event. */
  get isDown(): boolean {
    return this.env === null;
  }

  /** The true time as the process sees it, including the CPU time used in the current event. */
  get nowUs(): number {
    return this.simulation.nowUs + this.aheadUs;
  }

  /** Whether the process is still busy with an earlier event. */
  get isComputing(): boolean {
    return this.#busyPeriod !== null && this.aheadUs === 0;
  }

  /** Charges `forUs` of CPU time to the code that is running now. */
  compute(forUs: number): void {
    if (forUs <= 0) return;
    const { simulation } = this;
    if (simulation.computing !== this) {
      simulation.computing?.endOfEvent();
      simulation.computing = this;
      this.#busyPeriod = new BusyPeriod(this);
    }
    this.aheadUs += forUs;
  }

  /**
   * Runs `action` when simulated time has caught up with the CPU time that the process has used.
   */
  whenThere(action: () => void): void {
    if (this.aheadUs === 0 || this.#busyPeriod === null) action();
    else this.#busyPeriod.add(action);
  }

  /**
   * Adds a line of the program's output to the trace. It adds no event and is not hashed, so logging
   * never changes a run.
   * @param env The incarnation that prints. Observers get no line of one that has ended.
   * @internal
   */
  print(line: string, env: NodeEnv | null = this.env): void {
    const { simulation, id: node } = this;
    const isAlive = env === this.env;
    const record = (): void => {
      const { trace, observer, digester, nowUs: timeUs } = simulation;
      if (isAlive && trace.level === 'full') observer?.onLog?.(node, line);
      if (isAlive) observer?.onPrint?.(node, line);
      const digest = digester.ofString(line);
      trace.recordUnhashed({ timeUs, kind: PRINT, node, digest, payload: line });
    };
    if (this.aheadUs === 0 || this.#busyPeriod === null) record();
    else this.#busyPeriod.addUnhashed(record);
  }

  /**
   * Ends an event in which the process used CPU time. It stays busy until simulated time has caught
   * up.
   */
  endOfEvent(): void {
    const computing = this.#busyPeriod;
    if (this.status !== 'down' && computing !== null) {
      this.buffering = true;
      computing.add(() => {
        if (this.#busyPeriod === computing) this.#becomeIdle();
      });
    } else {
      computing?.close();
      this.#busyPeriod = null;
    }
    this.aheadUs = 0;
    this.simulation.computing = null;
  }

  #becomeIdle(): void {
    this.#busyPeriod = null;
    this.#handOverAll();
    if (this.#isStopPending) this.askToStop();
  }

  #handOverAll(): void {
    for (let count = this.#backlog.length; count > 0; count -= 1) this.#scheduleHandover();
    this.buffering = this.#backlog.length > 0;
  }

  /**
   * Returns a new call number. Numbers are never reused, so a late response cannot match another
   * call.
   */
  nextCall(): number {
    this.#calls += 1;
    return this.#calls;
  }

  /** Whether the node is down and no fault holds it down. */
  canBoot(): boolean {
    return this.status === 'down' && !this.keptDown;
  }

  /** Boots a new incarnation if {@link canBoot} allows it. Call this from a `START` event. */
  boot(): void {
    if (!this.canBoot()) return;
    this.status = 'up';
    this.boots += 1;
    this.#hasReplacedProcess = false;
    this.onUncaught = undefined;
    this.ownGlobals = undefined;
    const { guard } = this.simulation;
    const { runningNode } = guard;
    guard.runningNode = this.id;
    try {
      this.program = this.#factory(this.#beginIncarnation());
      this.#trackIfAsync('onStart', this.program.onStart?.());
    } catch (error) {
      this.fail(error);
    }
    guard.runningNode = runningNode;
  }

  #beginIncarnation(): IncarnationEnv {
    this.incarnation += 1;
    this.onQuiet = undefined;
    this.interceptError = undefined;
    this.loop = undefined;
    this.timers = new NamedTimers(this);
    this.tasks = new TaskRunner(this);
    this.asyncTasks = new AsyncTasks(this);
    this.env = new IncarnationEnv(this, this.simulation.disks.open(this.id, this.incarnation));
    return this.env;
  }

  /**
   * Ends the current process while the node and its program stay up, as when one step of a shell
   * script ends. The program continues with the new {@link env}.
   * @internal
   */
  replaceProcess(): void {
    this.#hasReplacedProcess = true;
    this.#backlog = [];
    this.buffering = false;
    this.#beginIncarnation();
  }

  /**
   * Ends the incarnation. The caller decides what happens to the disk (see `DiskArray.powerLoss`).
   */
  crash(cause: CrashCause, reason: string = cause): void {
    if (this.status === 'down') return;
    this.status = 'down';
    if (cause !== 'power-loss') this.program?.onSocketsClosed?.();
    // A kill cancels deferred side effects. They remain if the process exits in the current event.
    if (this.#busyPeriod !== null && this.aheadUs === 0) this.#busyPeriod.cancel();
    if (this.aheadUs === 0) this.#busyPeriod = null;
    this.program = null;
    this.env = null;
    this.#backlog = [];
    this.intake?.clear();
    this.#isStopPending = false;
    this.buffering = false;
    const { simulation } = this;
    simulation.record(CRASH, this.id, -1, CRASH_CAUSES.indexOf(cause), 0, reason);
    simulation.observer?.onNodeChange?.(this.id, 'crash');
    const onCrash = this.#onCrash;
    this.#onCrash = null;
    onCrash?.(cause);
  }

  /**
   * Calls `listener` once, when the node next goes down.
   * @internal
   */
  onNextCrash(listener: (cause: CrashCause) => void): void {
    const earlier = this.#onCrash;
    this.#onCrash = (cause) => {
      earlier?.(cause);
      listener(cause);
    };
  }

  /**
   * Sends SIGTERM. The program's `onStop` handles it, or else the process exits. A paused or busy
   * process receives it when it continues.
   */
  askToStop(): void {
    this.#isStopPending = this.status === 'paused' || this.isComputing;
    if (this.status !== 'up' || this.#isStopPending) return;
    const { program } = this;
    if (program?.onStop === undefined) this.crash('exit', 'asked to end');
    else
      this.act(() => {
        this.#trackIfAsync('onStop', program.onStop?.());
      });
  }

  /** Suspends a running node, like SIGSTOP. Its events are buffered until it resumes. */
  pause(): void {
    if (this.status !== 'up') return;
    this.status = 'paused';
    this.#pausedAtUs = this.simulation.nowUs;
    this.buffering = true;
    this.simulation.record(PAUSE, this.id, -1, 0, 0, undefined);
    this.simulation.observer?.onNodeChange?.(this.id, 'pause');
  }

  /** Resumes a paused node and delivers its buffered events. */
  resume(): void {
    if (this.status !== 'paused') return;
    this.status = 'up';
    const { simulation } = this;
    simulation.record(RESUME, this.id, -1, this.#backlog.length, 0, undefined);
    simulation.observer?.onNodeChange?.(this.id, 'resume');
    this.loop?.resume(this.#pausedAtUs);
    if (this.#busyPeriod !== null) {
      this.#busyPeriod.resume();
      return;
    }
    this.#handOverAll();
    if (this.#isStopPending) this.askToStop();
  }

  /** Adds an event to the backlog while {@link buffering} is true. */
  hold(kind: number, peer: number, a: number, digest: number, payload: unknown): void {
    const cause = this.simulation.trace.lastCause;
    this.#backlog.push({ kind, peer, a, digest, payload, cause });
    if (this.status === 'up' && !this.isComputing) this.#scheduleHandover();
  }

  /**
   * Schedules the delivery of one buffered event. The event is chosen at delivery, so shuffled ties
   * cannot reorder the backlog.
   */
  #scheduleHandover(): void {
    const { simulation } = this;
    simulation.schedule(simulation.nowUs, HANDOVER, this.id, -1, 0, 0, undefined);
  }

  /**
   * Passes the next buffered event to `take`. Does nothing if the node has since paused, crashed or
   * become busy.
   */
  handOver(take: (waiting: BacklogEvent) => void): void {
    if (this.status !== 'up' || this.isComputing) return;
    const index = this.#backlog.length > 1 ? (this.loop?.pickNext(this.#backlog) ?? 0) : 0;
    const waiting = index === 0 ? this.#backlog.shift() : this.#backlog.splice(index, 1)[0];
    if (waiting === undefined) return;
    this.buffering = false;
    take(waiting);
    this.buffering = this.isPaused() || this.#backlog.length > 0;
  }

  isPaused(): boolean {
    return this.status === 'paused';
  }

  /** Reschedules timers and tasks. Call this after every change of `clock`. */
  clockChanged(): void {
    this.simulation.record(CLOCK, this.id, -1, 0, 0, undefined);
    if (this.status === 'down') return;
    this.timers.reschedule();
    this.tasks.reschedule();
  }

  /** Passes a message to `onMessage`, or a response to the task that waits for it. */
  deliver(from: NodeId, message: Message, call: number): void {
    try {
      if (call < 0) this.tasks.deliverResponse(-call, message);
      else this.#trackIfAsync('onMessage', this.program?.onMessage?.(from, message, call));
    } catch (error) {
      this.fail(error);
    }
  }

  /** Passes a message that did not fit into the node's queue to `onQueueFull`. */
  refuse(from: NodeId, message: Message, call: number): void {
    try {
      this.#trackIfAsync('onQueueFull', this.program?.onQueueFull?.(from, message, call));
    } catch (error) {
      this.fail(error);
    }
  }

  fireTimer(name: string): void {
    try {
      if (this.program?.onTimer === undefined && this.simulation.callWatcher !== null)
        throw new TypeError(
          `the timer "${name}" fired, but nothing handles it. Add the method onTimer(name) to the node`,
        );
      this.#trackIfAsync('onTimer', this.program?.onTimer?.(name));
    } catch (error) {
      this.fail(error);
    }
  }

  /** Resumes a task whose sleep or call timeout has expired. */
  wake(task: RunningTask): void {
    if (this.ownGlobals !== undefined) {
      this.act(() => {
        this.tasks.wake(task);
      });
      // The code after the `await` needs the process's globals too.
      drainMicrotasks(this);
      return;
    }
    try {
      this.tasks.wake(task);
    } catch (error) {
      this.fail(error);
    }
  }

  synced(token: number, error: DiskError | null): void {
    try {
      this.#trackIfAsync('onSynced', this.program?.onSynced?.(token, error));
    } catch (thrown) {
      this.fail(thrown);
    }
  }

  /**
   * If a handler returned a promise or a generator, runs it as a task of this node that continues before the
   * next event.
   */
  #trackIfAsync(handler: string, result: unknown): void {
    if (result === undefined) return;
    if (result instanceof Promise) this.asyncTasks.track(`${this.name}.${handler}`, result);
    else if (/Generator]$/.test(Object.prototype.toString.call(result)))
      this.env?.spawn(result as Task<unknown>);
  }

  /** Runs `action` as code of this node, so that an exception in it crashes the node. */
  act(action: () => void): void {
    const { realm, guard } = this.simulation;
    const { runningNode } = guard;
    guard.runningNode = this.id;
    const outer = AmbientGuard.programGlobals;
    realm?.switchTo?.(this.ownGlobals ?? null);
    try {
      if (this.ownGlobals === undefined) action();
      else AmbientGuard.withProgramGlobals(this.ownGlobals, action);
    } catch (error) {
      this.fail(error);
    }
    guard.runningNode = runningNode;
    if (outer !== null) realm?.switchTo?.(outer);
  }

  /**
   * Handles an exception that escaped the node's code by crashing the node. An `AmbientAccessError`
   * is rethrown instead, and ends the run.
   */
  fail(error: unknown, origin: UncaughtOrigin = 'uncaughtException', promise?: unknown): void {
    if (error instanceof AmbientAccessError) throw error;
    if (this.interceptError?.(error, origin, promise) === true) return;
    if (error instanceof ProcessExit) {
      // The exception only unwinds the stack of a process that has already been replaced.
      if (!this.#hasReplacedProcess) this.crash('exit', error.message);
      return;
    }
    if (this.onUncaught?.(error, origin, promise) === true) return;
    const failure = toError(error);
    // `env` records a mistake in a call when it throws it.
    if (this.simulation.failures.at(-1)?.error !== failure)
      this.simulation.recordFailure(this, failure);
    this.crash('exception');
  }
}

export const CRASH_CAUSES: readonly CrashCause[] = [
  'process-kill',
  'power-loss',
  'exception',
  'exit',
];
