import {
  drainMicrotasks,
  TIMER,
  type BacklogEvent,
  type NamedTimer,
  type ProgramLoop,
} from '../../../sim/index.ts';
import type { BindingContext } from './binding-context.ts';

/** The names of the two simulator timers that drive the process's timers and immediates. */
export const TIMERS = 'timers';
export const IMMEDIATES = 'immediates';

/**
 * libuv's phases, in the order in which they repeat. Close callbacks run at the end of
 * `immediates`.
 */
const PHASES = [TIMERS, 'poll', IMMEDIATES] as const;
type Phase = (typeof PHASES)[number];

/**
 * A run of consecutive loop iterations, each scheduled by the previous one without waiting for
 * anything.
 */
interface Spin {
  readonly iterations: number;
  readonly spentUs: number;
}

const NO_SPIN: Spin = { iterations: 0, spentUs: 0 };

// A spin must take simulated time, or timers and I/O would never run. After the free iterations,
// each takes 1 µs, about as in Node.js. Later ones take longer, so that seconds of spinning do not
// need millions of iterations.
const FREE_ITERATIONS = 64;
/** One iteration takes this fraction of the time that the spin has taken so far. */
const ITERATION_FRACTION = 1 / 30_000;
/**
 * One event covers at most this fraction of the spin's time so far, so many iterations share an
 * event.
 */
const EVENT_FRACTION = 1 / 100;
const MAX_EVENT_US = 1_000;
/**
 * The maximum delay of a callback in a spin, which is about one round trip through libuv's thread
 * pool.
 */
const MAX_CALLBACK_US = 100;
/** The run summary mentions a spin whose iterations have become this slow. */
const SLOW_ITERATION_US = 20;

const clamp = (us: number, maxUs: number): number => Math.min(Math.max(1, Math.floor(us)), maxUs);

/**
 * Orders the events of one process as libuv does, and accounts for the time in which its loop is
 * not idle.
 */
export class LoopPhases implements ProgramLoop {
  readonly #context: BindingContext;
  readonly #stallListeners = new Set<(fromUs: number, toUs: number) => void>();
  /** The phase of the current event. The entry file runs just before the first timers phase. */
  #phase: Phase = IMMEDIATES;
  /** The phase to continue with when several events are waiting. */
  #nextPhase: Phase = TIMERS;
  /** The spin that the current event belongs to. */
  #spin = NO_SPIN;
  /** The scheduled immediates phase. */
  #check: { readonly spin: Spin; readonly sinceUs: number; isDelayed: boolean } | null = null;
  #isChecking = false;
  #closeCallbacks: (() => void)[] = [];
  #lastCallbackUs = 0;
  #busyUs = 0;

  constructor(context: BindingContext) {
    this.#context = context;
    context.host.loop = this;
    context.onReuse(() => {
      context.host.loop = this;
      this.#stallListeners.clear();
      this.#phase = IMMEDIATES;
      this.#nextPhase = TIMERS;
      this.#spin = NO_SPIN;
      this.#check = null;
      this.#isChecking = false;
      this.#closeCallbacks = [];
      this.#lastCallbackUs = 0;
      this.#busyUs = 0;
    });
  }

  get busyUs(): number {
    return this.#busyUs + this.#context.host.aheadUs;
  }

  /** The true time at which the current event began. */
  get eventStartUs(): number {
    return this.#context.host.simulation.nowUs;
  }

  /**
   * Reports each period in which the process was blocked or paused. Returns a function that
   * unsubscribes.
   */
  onStall(listener: (fromUs: number, toUs: number) => void): () => void {
    this.#stallListeners.add(listener);
    return () => this.#stallListeners.delete(listener);
  }

  /**
   * Schedules the completion of work that takes no simulated time by itself. Callbacks keep their
   * order.
   */
  scheduleCallback(name: string, callback: () => void): void {
    const { iterations, spentUs } = this.#spin;
    const delayUs =
      iterations < FREE_ITERATIONS ? 0 : clamp(spentUs * EVENT_FRACTION, MAX_CALLBACK_US);
    const deliver = (): void => {
      this.#spin = { iterations: iterations + 1, spentUs: spentUs + delayUs };
      callback();
    };
    this.#lastCallbackUs = Math.max(this.#lastCallbackUs, this.#context.host.nowUs + delayUs);
    this.#context.tcp.notify(
      { name, number: 0, shouldDeliver: () => true, deliver },
      this.#lastCallbackUs,
    );
  }

  scheduleClose(callback: () => void): void {
    this.#closeCallbacks.push(callback);
    this.scheduleImmediates();
  }

  scheduleImmediates(): void {
    if (this.#check === null && !this.#isChecking) this.#scheduleCheck(1);
  }

  get #iterationUs(): number {
    const { iterations, spentUs } = this.#spin;
    return iterations < FREE_ITERATIONS ? 0 : clamp(spentUs * ITERATION_FRACTION, MAX_EVENT_US);
  }

  #scheduleCheck(iterations: number): void {
    const delayUs = iterations * this.#iterationUs;
    this.#check = {
      spin: {
        iterations: this.#spin.iterations + iterations,
        spentUs: this.#spin.spentUs + delayUs,
      },
      sinceUs: this.#context.host.nowUs,
      isDelayed: delayUs > 0,
    };
    this.#context.env.setTimer(IMMEDIATES, delayUs);
  }

  beginTimers(): void {
    this.#phase = TIMERS;
  }

  /**
   * Runs immediates and then close callbacks. During a long spin, it runs several loop iterations.
   */
  runCheck(immediates: { run(): void; readonly arePending: () => boolean }): void {
    const { host } = this.#context;
    const check = this.#check;
    if (check === null) return;
    this.#phase = IMMEDIATES;
    this.#check = null;
    this.#spin = check.spin;
    this.#busyUs += Math.max(0, host.nowUs - check.sinceUs);
    const iterationUs = this.#iterationUs;
    if (iterationUs >= SLOW_ITERATION_US) this.#noteSlowSpin();
    const maxIterations =
      iterationUs === 0
        ? 1
        : clamp(check.spin.spentUs * EVENT_FRACTION, MAX_EVENT_US) / iterationUs;
    const lastCallbackUs = this.#lastCallbackUs;
    let iterations = 0;
    let isPending: boolean;
    this.#isChecking = true;
    do {
      immediates.run();
      if (!this.#context.hasEnded) drainMicrotasks(host);
      this.#runCloseCallbacks();
      iterations += 1;
      isPending =
        !this.#context.hasEnded && (immediates.arePending() || this.#closeCallbacks.length > 0);
    } while (
      isPending &&
      iterations + 1 <= maxIterations &&
      host.aheadUs === 0 &&
      lastCallbackUs === this.#lastCallbackUs
    );
    this.#isChecking = false;
    if (isPending) this.#scheduleCheck(iterations);
  }

  #runCloseCallbacks(): void {
    for (const callback of this.#closeCallbacks.splice(0)) {
      if (this.#context.hasEnded) return;
      this.#context.host.act(callback);
      drainMicrotasks(this.#context.host);
    }
  }

  #noteSlowSpin(): void {
    const { name, simulation } = this.#context.host;
    simulation.limits.note({
      kind: 'slowed-immediates',
      message: `${name} ran a long loop of setImmediate() calls. Such a loop is slowed down to as much as 1 ms per iteration, so it completes fewer iterations than in Node.js.`,
    });
  }

  endEvent(): void {
    const { host, env } = this.#context;
    const phase = this.#phase;
    const hasBlocked = host.aheadUs > 0;
    // One poll phase handles all I/O that was ready when it began.
    this.#nextPhase = phase === 'poll' && !hasBlocked ? phase : getNextPhase(phase);
    if (hasBlocked) this.#reportStall(this.eventStartUs, host.nowUs);
    const check = this.#check;
    // Pending immediates run right after a timer or I/O event, even if their spin has been slowed
    // down.
    if (check?.isDelayed === true && phase !== IMMEDIATES && this.#spin === NO_SPIN) {
      check.isDelayed = false;
      env.setTimer(IMMEDIATES, 0);
    }
    // Busy time during which immediates are pending is counted when they run.
    if (check === null) this.#busyUs += host.aheadUs;
    else this.#busyUs += Math.max(0, check.sinceUs - this.eventStartUs);
    this.#phase = 'poll';
    this.#spin = NO_SPIN;
  }

  resume(pausedAtUs: number): void {
    // SIGCONT interrupts epoll_wait, so due timers run before the data that arrived meanwhile.
    if (this.#nextPhase === 'poll' && !this.#context.host.isComputing) this.#nextPhase = IMMEDIATES;
    this.#reportStall(pausedAtUs, this.eventStartUs);
  }

  #reportStall(fromUs: number, toUs: number): void {
    for (const listener of this.#stallListeners) listener(fromUs, toUs);
  }

  pickNext(backlog: readonly BacklogEvent[]): number {
    for (let phase = this.#nextPhase; ; phase = getNextPhase(phase)) {
      const index = backlog.findIndex((event) => getPhase(event) === phase);
      if (index >= 0) return index;
    }
  }
}

function getNextPhase(phase: Phase): Phase {
  return PHASES[(PHASES.indexOf(phase) + 1) % PHASES.length]!;
}

function getPhase({ kind, payload }: BacklogEvent): Phase {
  const name = kind === TIMER ? (payload as NamedTimer).name : '';
  return name === TIMERS || name === IMMEDIATES ? name : 'poll';
}
