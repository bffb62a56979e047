import { Digester, NO_DIGESTS } from './digest.ts';
import type { Message, NodeFactory, NodeId } from './env.ts';
import type { Step } from './computing.ts';
import { BUSY, CONTROL, DELIVER, HANDOVER, START, TIMER, WAKE } from './event-kind.ts';
import { EventQueue } from './event-queue.ts';
import { AmbientGuard } from '../guard/guard.ts';
import { CHECK_INVARIANTS, invariant } from './invariant.ts';
import { SimulatorLimits } from './limits.ts';
import { NodeHost } from './node-host.ts';

import {
  noDisks,
  noTransport,
  type DiskProvider,
  type NodeFailure,
  type SimulationObserver,
  type Transport,
  type Watchdog,
} from './ports.ts';
import { inHostTurn, runPromiseJobs } from './promise-jobs.ts';
import { RandomStreams, type RandomStream } from './random.ts';
import { RunGuard, type Realm } from '../guard/run-guard.ts';
import type { RunningTask } from './tasks.ts';
import type { NamedTimer } from './timers.ts';
import { Trace, type TraceLevel } from './trace.ts';
import { isOver, type WakeLane } from './wake-lane.ts';

export interface SimulationOptions {
  /** Any string; equal seeds give equal runs. */
  readonly seed: string;
  /** The order among events of one microsecond: as scheduled, or drawn from its own stream. Default `fifo`. */
  readonly ties?: 'fifo' | 'shuffled';
  readonly trace?: TraceLevel;
  /** Refuse ambient time, chance and timers while running. Default true. `globals`: for code that imports none of Node's modules. */
  readonly guard?: boolean | 'globals';
  /** Default true. False: the hash leaves out what messages, marks and operations hold; the run is the same. */
  readonly hashContents?: boolean;
}

export interface RunLimits {
  /** Stop when the next event is later than this. */
  readonly untilUs?: number;
  /** Stop after this many events in all. */
  readonly maxEvents?: number;
}

/** So often async code may come to wait before the host has a turn in {@link Simulation.runAsync}. */
const WAITS_A_TURN = 1000;

/** Handles the event in a queue slot: decides whether it is still valid, and records it before acting. */
export type EventHandler = (slot: number) => void;

/**
 * The world's loop: one thread, one queue, one total order of events. Everything else (nodes, network, disks, faults)
 * schedules events here and is called back from here.
 */
export class Simulation {
  readonly streams: RandomStreams;
  readonly trace: Trace;
  readonly queue: EventQueue = new EventQueue();
  readonly digester: Digester;
  readonly hosts: NodeHost[] = [];
  /** True virtual time; no node sees it but through its own clock. */
  nowUs = 0;
  transport: Transport = noTransport;
  disks: DiskProvider = noDisks;
  observer: SimulationObserver | null = null;
  /** Exceptions that left node code, in order. */
  readonly failures: NodeFailure[] = [];
  readonly limits: SimulatorLimits = new SimulatorLimits(() => ({
    event: this.trace.events,
    timeUs: this.nowUs,
  }));
  /** An event settled a promise of an async task: its continuation must run before the next event. */
  asyncWoken = false;
  /** Who was the first to need {@link runAsync}. */
  firstAsync?: string | undefined = undefined;
  /** What programs share beyond the world, and must not leave to others: put in place while the simulation goes on. */
  realm: Realm | null = null;
  /** Null: a program that does not come to the end of an event holds up everything. */
  watchdog: Watchdog | null = null;
  /** Whose code is ahead of the world, in the event under way. */
  computing: NodeHost | null = null;
  /** Whose event is under way: what async code of it does until the next event is its own, too. */
  #acting = -1;
  #lastSlot = 0;
  #stopRequested = false;
  #sequence = 0;
  readonly #ties: RandomStream | null;
  /** Whether the trace does, and so wants to know what led to each. */
  readonly #keepsRows: boolean;
  readonly guard: RunGuard;
  readonly #handlers: (EventHandler | undefined)[] = [];

  constructor(options: SimulationOptions) {
    if (typeof options.seed !== 'string')
      throw new TypeError(
        `seed: expected a string, got ${typeof options.seed} (numbers lose digits beyond 2^53)`,
      );
    this.digester = options.hashContents === false ? NO_DIGESTS : new Digester();
    this.streams = new RandomStreams(options.seed);
    this.trace = new Trace(options.trace ?? 'off', this.streams.tally);
    this.#keepsRows = this.trace.level !== 'off';
    this.#ties = options.ties === 'shuffled' ? this.streams.get('engine/ties/order') : null;
    this.guard = new RunGuard(
      options.guard === false ? null : new AmbientGuard(options.guard !== 'globals'),
      (reason, promise) => {
        this.hosts[this.#acting]?.fail(reason, 'unhandledRejection', promise);
      },
    );
    this.on(START, (slot) => {
      this.#onStart(slot);
    });
    this.on(DELIVER, (slot) => {
      this.#onDeliver(slot);
    });
    this.on(TIMER, (slot) => {
      this.#onTimer(slot);
    });
    this.on(WAKE, (slot) => {
      this.#onWake(slot);
    });
    this.on(BUSY, (slot) => {
      const step = this.queue.payload[slot] as Step;
      step.computing.reached(step);
    });
    this.on(CONTROL, (slot) => {
      this.#onControl(slot);
    });
    this.on(HANDOVER, (slot) => {
      this.#onHandover(slot);
    });
  }

  /** Adds a machine; it is down until {@link start}. All nodes are added before the first event. */
  addNode(name: string, factory: NodeFactory): NodeHost {
    if (this.hosts.some((host) => host.name === name))
      throw new RangeError(`two nodes are called '${name}': names must differ`);
    const host = new NodeHost(this, this.hosts.length, name, factory);
    this.hosts.push(host);
    return host;
  }

  nameOf(id: NodeId): string {
    return this.hosts[id]?.name ?? `node#${id}`;
  }

  /** Boots the node (a new incarnation, if it ran before) at `atUs`; now, if that is past. */
  start(node: NodeId, atUs: number = this.nowUs): void {
    this.schedule(Math.max(atUs, this.nowUs), START, node, -1, 0, 0, undefined);
  }

  /** Replaces the handler of an event kind; the network and the disks hook in here. */
  on(kind: number, handler: EventHandler): void {
    this.#handlers[kind] = handler;
  }

  /** From now on `listener` is told of every event before its handler is; all handlers are in place by then. */
  beforeEvents(listener: EventHandler): void {
    for (const [kind, handler] of this.#handlers.entries())
      if (handler !== undefined)
        this.on(kind, (slot) => {
          listener(slot);
          handler(slot);
        });
  }

  schedule(
    atUs: number,
    kind: number,
    node: number,
    peer: number,
    a: number,
    digest: number,
    payload: unknown,
  ): void {
    const { queue, trace } = this;
    const slot = queue.push(atUs, this.#tie(), kind, node, peer, a, digest, payload);
    if (this.#keepsRows) queue.cause[slot] = trace.lastCause;
  }

  /** The place among events of the same time. */
  #tie(): number {
    const sequence = this.#sequence++;
    return this.#ties === null
      ? sequence
      : this.#ties.below(0x1_0000_0000) * 0x10_0000 + (sequence & 0xf_ffff);
  }

  /** Schedules the end of a call's patience: as {@link schedule} would, in less time. */
  scheduleTimeout(atUs: number, task: RunningTask, lane: WakeLane): void {
    const tie = this.#tie();
    task.tie = tie;
    const isLast = lane.takes(atUs, tie);
    if (isLast && lane.isOut) {
      lane.add(task);
      return;
    }
    const slot = this.#pushWake(lane, atUs, tie, task, task.generation);
    if (!isLast) return;
    lane.isOut = true;
    this.queue.lane[slot] = lane;
  }

  #pushWake(
    { node, incarnation }: WakeLane,
    atUs: number,
    tie: number,
    task: RunningTask,
    generation: number,
  ): number {
    const { queue } = this;
    const slot = queue.push(atUs, tie, WAKE, node, incarnation, task.id, generation, task);
    queue.cause[slot] = task.cause;
    return slot;
  }

  /** The first of a lane has had its turn. */
  #advance(lane: WakeLane): void {
    const next = lane.next();
    if (next === undefined) {
      lane.isOut = false;
      return;
    }
    const { atUs, tie, task, generation } = next;
    this.queue.lane[this.#pushWake(lane, atUs, tie, task, generation)] = lane;
  }

  /**
   * Runs `action` at `atUs` (now, if that is past: a fault may be told to end at a time before the trigger that began
   * it), as an event of its own; `label` names it in the trace and the hash.
   */
  control(atUs: number, label: string, action: () => void): void {
    const digest = this.digester.ofString(label);
    this.schedule(Math.max(atUs, this.nowUs), CONTROL, -1, -1, 0, digest, { label, action });
  }

  record(
    kind: number,
    node: number,
    peer: number,
    a: number,
    digest: number,
    payload: unknown,
  ): void {
    this.trace.record(this.nowUs, kind, node, peer, a, digest, payload);
  }

  recordFailure(host: NodeHost, error: Error): void {
    const failure = {
      node: host.id,
      incarnation: host.incarnation,
      event: this.trace.events,
      timeUs: this.nowUs,
      error,
    };
    this.failures.push(failure);
    this.observer?.onFailure?.(failure);
  }

  /** Whether the last {@link run} was ended by {@link stop}, and not by a limit or for want of events. */
  get stopped(): boolean {
    return this.#stopRequested;
  }

  /** The event under way, or the last one. */
  get lastEvent(): { readonly node: NodeId; readonly kind: number; readonly name: string | null } {
    const { kind, payload } = this.queue;
    const name = (payload[this.#lastSlot] as { readonly name?: unknown } | undefined)?.name;
    return {
      node: this.#acting,
      kind: kind[this.#lastSlot]!,
      name: typeof name === 'string' ? name : null,
    };
  }

  /** Ends the run after the current event. */
  stop(): void {
    this.#stopRequested = true;
  }

  /**
   * Takes events in order until a limit, an empty queue or {@link stop}. Throws AmbientAccessError when simulated code
   * touched ambient time, chance or timers, even if that code swallowed the exception. Async handlers and tasks go on between
   * events; where that is impossible (after an `await` of the caller) they end the run: {@link runAsync} is for there.
   */
  run(limits: RunLimits = {}): void {
    this.#stopRequested = false;
    this.#guarded(() => {
      while (this.#part(limits, Infinity));
    });
  }

  /** As {@link run}, wherever it is called. Lets the host's own timers and signals have a turn now and then. */
  async runAsync(limits: RunLimits = {}): Promise<void> {
    this.#stopRequested = false;
    const slice = (): boolean => {
      // eslint-disable-next-line snapshots/no-closure-state -- the callback is synchronous
      let goesOn = true;
      this.#guarded(() => {
        goesOn = this.#part(limits, WAITS_A_TURN);
      });
      return goesOn;
    };
    while (await inHostTurn(slice));
  }

  /** Runs a part of the loop while nothing of the host's time, chance or I/O can be reached. */
  #guarded(part: () => void): void {
    this.guard.within(this.realm, part);
  }

  /** Goes on until async code has come to wait so often, or the watchdog wants a pause. False: the run is over. */
  #part(limits: RunLimits, maxWaits: number): boolean {
    const { watchdog } = this;
    const part = (): boolean => {
      for (let waits = 0; waits < maxWaits; waits += 1) {
        if (!this.#untilQuiet(limits)) return false;
        if (watchdog?.isDue === true) return true;
      }
      return true;
    };
    return watchdog === null ? part() : watchdog.watch(this, part);
  }

  /** Takes events until one wakes async code, and lets that go on until it waits again. False: the run is over. */
  #untilQuiet(limits: RunLimits): boolean {
    const isDue = this.#loop(limits);
    if (!this.asyncWoken) return isDue;
    if (!runPromiseJobs())
      throw new Error(
        `${this.firstAsync ?? 'a task'} is async: it would go on after the run is over. Use \`await simulateAsync(...)\` in place of ` +
          'simulate, `await simulation.runAsync()` in place of run, or generators: env.spawn, yield* env.call.',
      );
    this.asyncWoken = false;
    this.guard.check();
    return true;
  }

  /** Takes events until a limit, a stop, an empty queue, or an event that woke an async task. True: the watchdog wants a pause. */
  #loop(limits: RunLimits): boolean {
    const { queue, trace, watchdog } = this;
    const handlers = this.#handlers;
    const untilUs = limits.untilUs ?? Infinity;
    const maxEvents = limits.maxEvents ?? Infinity;
    // The two kinds that most events are of have a call of their own: one place that calls many is slower.
    const onDeliver = handlers[DELIVER]!;
    const onTimer = handlers[TIMER]!;
    while (!this.#stopRequested && !this.asyncWoken) {
      if (this.computing !== null) this.computing.endOfEvent();
      if (queue.size === 0) return false;
      const atUs = queue.nextTimeUs();
      const before = trace.events;
      if (atUs > untilUs || before >= maxEvents) return false;
      if (watchdog?.isDue === true) return true;
      if (CHECK_INVARIANTS) invariant(this.nowUs <= atUs, 'engine: now <= time of the next event');
      this.nowUs = atUs;
      const slot = queue.pop();
      this.#lastSlot = slot;
      this.#acting = queue.node[slot]!;
      if (this.#keepsRows) trace.beginDispatch(queue.cause[slot]!);
      const kind = queue.kind[slot]!;
      if (kind === DELIVER) onDeliver(slot);
      else if (kind === TIMER) onTimer(slot);
      else handlers[kind]!(slot);
      queue.release(slot);
      // A cancelled timer or a call answered in time leaves a slot that is no event.
      if (this.observer !== null && trace.events !== before) this.observer.onEvent?.(trace.events);
    }
    return false;
  }

  #onStart(slot: number): void {
    const node = this.queue.node[slot]!;
    const host = this.hosts[node]!;
    if (!host.canBoot()) return;
    this.record(START, node, -1, host.incarnation + 1, 0, undefined);
    host.boot();
  }

  #onDeliver(slot: number): void {
    const { queue } = this;
    this.deliver(
      queue.node[slot]!,
      queue.peer[slot]!,
      queue.a[slot]!,
      queue.digest[slot]!,
      queue.payload[slot] as Message,
    );
  }

  /** Hands a message that survived its journey to the node, or to the buffers of a paused one. */
  deliver(node: NodeId, from: NodeId, call: number, digest: number, message: Message): boolean {
    const host = this.hosts[node]!;
    if (host.buffering) {
      host.hold(DELIVER, from, call, digest, message);
      return true;
    }
    if (host.isDown) return false;
    if (host.intake !== null && call >= 0) host.intake.arrive(from, call, digest, message);
    else this.reach(host, from, call, digest, message);
    return true;
  }

  /** The program gets the message. */
  reach(host: NodeHost, from: NodeId, call: number, digest: number, message: Message): void {
    this.record(DELIVER, host.id, from, call, digest, message);
    this.observer?.onDeliver?.(from, host.id, message);
    host.deliver(from, message, call);
  }

  #onTimer(slot: number): void {
    const { queue } = this;
    const host = this.hosts[queue.node[slot]!]!;
    const timer = queue.payload[slot] as NamedTimer;
    if (host.incarnation !== queue.peer[slot] || host.isDown) return;
    if (host.buffering) {
      host.hold(TIMER, host.incarnation, timer.id, queue.digest[slot]!, timer);
      return;
    }
    if (!host.timers.fires(timer, queue.digest[slot]!)) return;
    this.trace.blame(timer.cause);
    this.record(TIMER, host.id, -1, timer.id, timer.digest, timer.name);
    host.fireTimer(timer.name);
  }

  #onWake(slot: number): void {
    const { queue } = this;
    const lane = queue.lane[slot];
    if (lane !== undefined) {
      queue.lane[slot] = undefined;
      this.#advance(lane);
    }
    const host = this.hosts[queue.node[slot]!]!;
    const task = queue.payload[slot] as RunningTask;
    if (host.incarnation !== queue.peer[slot] || host.isDown) return;
    if (isOver(task, queue.digest[slot]!)) return;
    if (host.buffering) {
      host.hold(WAKE, host.incarnation, task.id, queue.digest[slot]!, task);
      return;
    }
    if (!host.tasks.wakes(task)) return;
    this.trace.blame(task.cause);
    this.record(WAKE, host.id, -1, task.id, 0, undefined);
    host.wake(task);
  }

  /** What waited in a paused node's buffers had arrived: no partition takes it back, so it skips the network. */
  #onHandover(slot: number): void {
    const { queue } = this;
    this.hosts[queue.node[slot]!]!.handOver(({ kind, peer, a, digest, payload, cause }) => {
      this.trace.blame(cause);
      queue.peer[slot] = peer;
      queue.a[slot] = a;
      queue.digest[slot] = digest;
      queue.payload[slot] = payload;
      if (kind === DELIVER) this.#onDeliver(slot);
      else this.#handlers[kind]!(slot);
    });
  }

  #onControl(slot: number): void {
    const { label, action } = this.queue.payload[slot] as { label: string; action: () => void };
    this.record(CONTROL, -1, -1, 0, this.queue.digest[slot]!, label);
    action();
  }
}
