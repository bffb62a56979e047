import { AsyncTasks } from './async-tasks.ts';
import { NodeClock } from './clock.ts';
import { Computing } from './computing.ts';
import type { DiskError, Message, NodeFactory, NodeId, NodeProgram } from './env.ts';
import { CLOCK, CRASH, HANDOVER, PAUSE, RESUME } from './event-kind.ts';
import { AmbientAccessError, AmbientGuard } from '../guard/guard.ts';
import { IncarnationEnv } from './node-env.ts';
import { ProcessExit, type CrashCause, type Intake, type SocketFaults } from './ports.ts';
import { settle } from './settle.ts';
import type { Simulation } from './simulation.ts';
import { TaskRunner, type RunningTask } from './tasks.ts';
import { NamedTimers } from './timers.ts';

/** `paused`: alive but not scheduled (SIGSTOP, a long garbage collection); what arrives waits in its buffers. */
export type NodeStatus = 'down' | 'up' | 'paused';

/** How an error got past the program, in Node's words. */
export type UncaughtOrigin = 'uncaughtException' | 'unhandledRejection';

/** An event that came while its node could not take it. */
export interface BacklogEvent {
  readonly kind: number;
  readonly peer: number;
  readonly a: number;
  readonly digest: number;
  readonly payload: unknown;
  /** The trace row that led to it. */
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

/** A machine: it outlives its incarnations and keeps what a machine keeps (clock, call numbers, its name). */
export class NodeHost {
  readonly simulation: Simulation;
  readonly id: NodeId;
  readonly name: string;
  readonly clock: NodeClock;
  status: NodeStatus = 'down';
  incarnation = 0;
  program: NodeProgram | null = null;
  env: IncarnationEnv | null = null;
  /** A fault keeps the machine down: a start finds it without power. */
  keptDown = false;
  /** What arrives must wait: the node is paused or computes, or earlier arrivals still wait. */
  buffering = false;
  /** Null: what arrives reaches the program at once, however much it is. */
  intake: Intake | null = null;
  /** How far its code is ahead of the world, since it computes within the event under way. */
  aheadUs = 0;
  /** Whether the program itself takes what nobody caught; it is asked before it crashes for that. */
  onUncaught?:
    ((error: unknown, origin: UncaughtOrigin, promise?: unknown) => boolean) | undefined =
    undefined;
  /** Told after each event of a program that lives by notices, when its ticks and promise jobs have run. */
  onQuiet?: (() => void) | undefined = undefined;
  /** What its program has in place of the host's globals; absent: nothing, and it must not use those. */
  ownGlobals?: object | undefined = undefined;
  /** @deprecated Always undefined: each process has its own built-in objects. */
  declare readonly additions?: { within(work: () => void): void } | undefined;
  /** Absent: nobody on this machine talks over TCP. */
  sockets?: SocketFaults | undefined = undefined;
  /** Absent: waiting events are delivered in the order of their arrival. */
  loop?: ProgramLoop | undefined = undefined;
  timers: NamedTimers;
  tasks: TaskRunner;
  asyncTasks: AsyncTasks;
  readonly #factory: NodeFactory;
  #calls = 0;
  #pausedAtUs = 0;
  #backlog: BacklogEvent[] = [];
  /** While it was paused. */
  #askedToStop = false;
  #computing: Computing | null = null;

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

  /** As its status says, in less time: asked of every event. */
  get isDown(): boolean {
    return this.env === null;
  }

  /** True time, as far as its code has got. */
  get nowUs(): number {
    return this.simulation.nowUs + this.aheadUs;
  }

  /** It is still busy with an event that came earlier. */
  get isComputing(): boolean {
    return this.#computing !== null && this.aheadUs === 0;
  }

  /** Its code, which runs now, takes so long for what it does. */
  compute(forUs: number): void {
    if (forUs <= 0) return;
    const { simulation } = this;
    if (simulation.computing !== this) {
      simulation.computing?.endOfEvent();
      simulation.computing = this;
      this.#computing = new Computing(this);
    }
    this.aheadUs += forUs;
  }

  /** Does what its code asks for, when the world has got to where that is. */
  whenThere(action: () => void): void {
    if (this.aheadUs === 0 || this.#computing === null) action();
    else this.#computing.add(action);
  }

  /** The event in which it computed is over: it is busy until the world has got there. */
  endOfEvent(): void {
    const computing = this.#computing;
    if (this.status !== 'down' && computing !== null) {
      this.buffering = true;
      computing.add(() => {
        if (this.#computing === computing) this.#free();
      });
    } else this.#computing = null;
    this.aheadUs = 0;
    this.simulation.computing = null;
  }

  #free(): void {
    this.#computing = null;
    this.#handOverAll();
    if (this.#askedToStop) this.askToStop();
  }

  #handOverAll(): void {
    for (let count = this.#backlog.length; count > 0; count -= 1) this.#scheduleHandover();
    this.buffering = this.#backlog.length > 0;
  }

  /** The number of a new call; never reused, so that a late reply finds nobody, not somebody else. */
  nextCall(): number {
    this.#calls += 1;
    return this.#calls;
  }

  canBoot(): boolean {
    return this.status === 'down' && !this.keptDown;
  }

  /** Boots a new incarnation; does nothing unless {@link canBoot}. Call it from a START event. */
  boot(): void {
    if (!this.canBoot()) return;
    this.status = 'up';
    this.incarnation += 1;
    this.onUncaught = undefined;
    this.ownGlobals = undefined;
    this.onQuiet = undefined;
    this.loop = undefined;
    this.timers = new NamedTimers(this);
    this.tasks = new TaskRunner(this);
    this.asyncTasks = new AsyncTasks(this);
    try {
      this.env = new IncarnationEnv(this, this.simulation.disks.open(this.id, this.incarnation));
      this.program = this.#factory(this.env);
      this.#follow('onStart', this.program.onStart?.());
    } catch (error) {
      this.fail(error);
    }
  }

  /** Ends the incarnation. What the disk keeps is the cause's business (see DiskArray.powerLoss). */
  crash(cause: CrashCause, reason: string = cause): void {
    if (this.status === 'down') return;
    this.status = 'down';
    // What it did before it ended itself stays.
    if (this.#computing !== null && this.aheadUs === 0) this.#computing.isVoid = true;
    if (this.aheadUs === 0) this.#computing = null;
    this.program = null;
    this.env = null;
    this.#backlog = [];
    this.intake?.clear();
    this.#askedToStop = false;
    this.buffering = false;
    const { simulation } = this;
    simulation.record(CRASH, this.id, -1, CRASH_CAUSES.indexOf(cause), 0, reason);
    simulation.observer?.onNodeChange?.(this.id, 'crash');
  }

  /** SIGTERM: a program that has to put things in order first ends itself. A paused or busy one hears of it when it goes on. */
  askToStop(): void {
    this.#askedToStop = this.status === 'paused' || this.isComputing;
    if (this.status !== 'up' || this.#askedToStop) return;
    const { program } = this;
    if (program?.onStop === undefined) this.crash('exit', 'asked to end');
    else
      this.act(() => {
        this.#follow('onStop', program.onStop?.());
      });
  }

  pause(): void {
    if (this.status !== 'up') return;
    this.status = 'paused';
    this.#pausedAtUs = this.simulation.nowUs;
    this.buffering = true;
    this.simulation.record(PAUSE, this.id, -1, 0, 0, undefined);
    this.simulation.observer?.onNodeChange?.(this.id, 'pause');
  }

  /** Lets a paused node go on: everything that waited reaches it now, in the order it came. */
  resume(): void {
    if (this.status !== 'paused') return;
    this.status = 'up';
    const { simulation } = this;
    simulation.record(RESUME, this.id, -1, this.#backlog.length, 0, undefined);
    simulation.observer?.onNodeChange?.(this.id, 'resume');
    this.loop?.resume(this.#pausedAtUs);
    if (this.#computing !== null) {
      this.#computing.resume();
      return;
    }
    this.#handOverAll();
    if (this.#askedToStop) this.askToStop();
  }

  /** Keeps an event that came while {@link buffering}. */
  hold(kind: number, peer: number, a: number, digest: number, payload: unknown): void {
    const cause = this.simulation.trace.lastCause;
    this.#backlog.push({ kind, peer, a, digest, payload, cause });
    if (this.status === 'up' && !this.isComputing) this.#scheduleHandover();
  }

  /** Every handover takes the oldest, whatever the order of ties: buffers do not reorder. */
  #scheduleHandover(): void {
    const { simulation } = this;
    simulation.schedule(simulation.nowUs, HANDOVER, this.id, -1, 0, 0, undefined);
  }

  /** Lets `take` act on the next event that waits; nothing, when the node was paused again or crashed meanwhile. */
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

  /** After any change of `clock`: what waits for the monotonic clock is scheduled anew. */
  clockChanged(): void {
    this.simulation.record(CLOCK, this.id, -1, 0, 0, undefined);
    if (this.status === 'down') return;
    this.timers.reschedule();
    this.tasks.reschedule();
  }

  deliver(from: NodeId, message: Message, call: number): void {
    try {
      if (call < 0) this.tasks.answer(-call, message);
      else this.#follow('onMessage', this.program?.onMessage?.(from, message, call));
    } catch (error) {
      this.fail(error);
    }
  }

  refuse(from: NodeId, message: Message, call: number): void {
    try {
      this.#follow('onQueueFull', this.program?.onQueueFull?.(from, message, call));
    } catch (error) {
      this.fail(error);
    }
  }

  fireTimer(name: string): void {
    try {
      this.#follow('onTimer', this.program?.onTimer?.(name));
    } catch (error) {
      this.fail(error);
    }
  }

  /** The time of a task's wait is over. */
  wake(task: RunningTask): void {
    if (this.ownGlobals !== undefined) {
      this.act(() => {
        this.tasks.wake(task);
      });
      // The code after the `await` needs the process's globals too.
      settle(this);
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
      this.#follow('onSynced', this.program?.onSynced?.(token, error));
    } catch (thrown) {
      this.fail(thrown);
    }
  }

  /** An async handler goes on after its first `await`: as a task of this node, before the next event. */
  #follow(handler: string, answer: unknown): void {
    if (answer === undefined) return;
    if (answer instanceof Promise) this.asyncTasks.follow(`${this.name}.${handler}`, answer);
  }

  /** Runs `action` as this node's own code: an exception in it is the node's crash. */
  act(action: () => void): void {
    const { realm } = this.simulation;
    const outer = AmbientGuard.ownGlobals;
    realm?.switchTo?.(this.ownGlobals ?? null);
    try {
      if (this.ownGlobals === undefined) action();
      else AmbientGuard.withOwnGlobals(this.ownGlobals, action);
    } catch (error) {
      this.fail(error);
    }
    if (outer !== null) realm?.switchTo?.(outer);
  }

  /** An exception left the node's code: the node crashes, the tool does not. Ambient access is no crash: it ends the run. */
  fail(error: unknown, origin: UncaughtOrigin = 'uncaughtException', promise?: unknown): void {
    if (error instanceof AmbientAccessError) throw error;
    if (error instanceof ProcessExit) {
      this.crash('exit', error.message);
      return;
    }
    if (this.onUncaught?.(error, origin, promise) === true) return;
    const failure = error instanceof Error ? error : new Error(String(error));
    this.simulation.recordFailure(this, failure);
    this.crash('exception');
  }
}

const CRASH_CAUSES: readonly CrashCause[] = ['process-kill', 'power-loss', 'exception', 'exit'];
