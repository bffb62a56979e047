import type { Script } from 'node:vm';

import { executionAsyncId, withoutNewTicks } from '../../sim/host/index.ts';
import {
  AmbientGuard,
  isInspectorOpen,
  EndlessEventError,
  leaveContexts,
  runPromiseJobs,
  START,
  TIMER,
  type ContextKey,
  type Simulation,
  type Watchdog,
} from '../../sim/index.ts';

/** Undefined in a browser. */
const host = (globalThis as Partial<typeof globalThis>).process;

/** Older measurements fade once this much real time has been measured. */
const WINDOW_MS = 2_000;
/** Bounds the wait for a service that is blocked and uses no CPU time at all. */
const MAX_SLOWDOWN = 10;
const MAX_INITIAL_SLOWDOWN = 3;

/** Captured at load time, because it is replaced during a run. */
const cpuUsage = host?.threadCpuUsage.bind(host);

/** Measures how much real time this thread currently needs for a unit of CPU time. */
export class CpuShare {
  #cpuMs = 0;
  #realMs = 0;

  /** Starts from the thread's share since it began, within a bound because it may have been idle. */
  static measureSoFar(): CpuShare {
    const share = new CpuShare();
    const cpuMs = readCpuMs();
    share.add(cpuMs, Math.min(performance.now(), cpuMs * MAX_INITIAL_SLOWDOWN));
    return share;
  }

  add(cpuMs: number, realMs: number): void {
    const weight = Math.min(1, WINDOW_MS / (this.#realMs + realMs));
    this.#cpuMs = (this.#cpuMs + cpuMs) * weight;
    this.#realMs = (this.#realMs + realMs) * weight;
  }

  /** Returns the real time in which the thread can expect to get this much CPU time. */
  toRealMs(cpuMs: number): number {
    const slowdown = this.#cpuMs > 0 ? this.#realMs / this.#cpuMs : MAX_SLOWDOWN;
    return cpuMs * Math.min(Math.max(slowdown, 1), MAX_SLOWDOWN);
  }
}

/** Length of one time slice of a run, in real time. */
const SLICE_MS = 1_000;
const DEFAULT_LIMIT_MS = 30_000;
/** The longest timeout that a host timer supports. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;
/** Allows for a load that rises during the slice. */
const MARGIN = 1.2;
const LIMIT_VARIABLE = 'SPLITBRAIN_EVENT_SECONDS';

/** The global key under which the script below finds the function to call. */
const WORK = Symbol.for('splitbrain/watched-work');
const TIMED_OUT = 'ERR_SCRIPT_EXECUTION_TIMEOUT';
const now = performance.now.bind(performance);

/** At a deadline, an event that has taken less real time than this is not worth a diagnosis. */
const MIN_STALL_MS = 1_000;

/** A sentence on why this run's programs may never return to the event loop. */
export const STALL_ADVICE: ContextKey<string> = Symbol('advice on an endless event');

/** An event that was still running at a deadline. */
export interface Stall {
  readonly message: string;
  readonly cpuMs: number;
}

/** The time, by this thread's `performance.now()`, at which a stalled event is aborted early. */
export interface Deadline {
  readonly atMs: number;
  /** Once it is set, every run under this deadline is aborted, and its result is void. */
  stall?: Stall;
}

let deadline: Deadline | null = null;

export function withDeadline<T>(own: Deadline | null, work: () => T): T {
  deadline = own;
  try {
    return work();
  } finally {
    deadline = null;
  }
}

interface ThreadState {
  readonly script: Script;
  /** The script's `globalThis`, which differs from this module's under a test runner such as Jest. */
  readonly scriptGlobal: typeof globalThis;
  readonly share: CpuShare;
}

let thread: ThreadState | undefined;

/** A built-in protocol needs no watchdog, so this waits for the first one. */
function getThread(): ThreadState {
  if (thread !== undefined) return thread;
  const { Script } = process.getBuiltinModule('node:vm');
  return (thread = {
    script: new Script(`globalThis[Symbol.for(${JSON.stringify(WORK.description)})]()`),
    scriptGlobal: new Script('globalThis').runInThisContext() as typeof globalThis,
    share: CpuShare.measureSoFar(),
  });
}

/**
 * Aborts a node or service that never returns to the event loop, as in `for (;;);`. Arming a timeout costs
 * as much as many events, so one timeout covers a whole time slice, which normally ends long before
 * the limit. Real time therefore affects only runs that would never finish.
 *
 * The limit is in CPU time. Node.js can only interrupt a script after a real time that is fixed in
 * advance, so the limit is converted at the share of a CPU that the thread has been getting.
 */
class EventWatchdog implements Watchdog {
  readonly #limitMs: number;
  readonly #onAbort: OnAbort | undefined;
  #sliceEndMs = 0;

  constructor(limitMs: number, onAbort?: OnAbort) {
    this.#onAbort = onAbort;
    this.#limitMs = limitMs;
  }

  get isDue(): boolean {
    return now() > this.#sliceEndMs;
  }

  watch(simulation: Simulation, runSlice: () => boolean): boolean {
    if (deadline?.stall !== undefined) throw new EndlessEventError(deadline.stall.message);
    const sliceMs = Math.min(SLICE_MS, this.#limitMs);
    const startMs = now();
    this.#sliceEndMs = startMs + sliceMs;
    // A pause at a breakpoint may last for any time.
    if (isInspectorOpen()) return runSlice();
    const { share } = getThread();
    const outside = executionAsyncId();
    const restore = AmbientGuard.saveState();
    const startCpuMs = readCpuMs();
    const timeoutMs = Math.min(
      Math.ceil(share.toRealMs(this.#limitMs * MARGIN + sliceMs)),
      MAX_TIMEOUT_MS,
    );
    const leftMs = Math.max((deadline?.atMs ?? Infinity) - startMs, sliceMs + MIN_STALL_MS);
    const done = runWithTimeout(Math.ceil(Math.min(timeoutMs, leftMs)), runSlice);
    const cpuMs = readCpuMs() - startCpuMs;
    share.add(cpuMs, now() - startMs);
    if (done !== null) return done.value;
    const isEarly = leftMs < timeoutMs;
    const message = [
      isEarly
        ? formatStallMessage(simulation, this.#limitMs, leftMs)
        : formatTimeoutMessage(simulation, this.#limitMs, cpuMs, timeoutMs),
      simulation.context.get(STALL_ADVICE) ?? [],
    ]
      .flat()
      .join(' ');
    if (isEarly) deadline!.stall = { message, cpuMs };
    const error = new EndlessEventError(message);
    // The aborted code did not run its `finally` blocks, so clean up here.
    leaveContexts(outside);
    dropJobs(simulation, outside);
    restore();
    this.#onAbort?.(simulation);
    throw error;
  }
}

type OnAbort = (simulation: Simulation) => void;

/** Returns null in a browser and on Bun, where a timeout cannot interrupt a script. */
export function createWatchdog(onAbort?: OnAbort): Watchdog | null {
  if (host?.getBuiltinModule === undefined || 'bun' in host.versions) return null;
  getThread();
  const requestedMs = Number(host.env[LIMIT_VARIABLE]) * 1_000;
  return new EventWatchdog(requestedMs >= 1 ? Math.ceil(requestedMs) : DEFAULT_LIMIT_MS, onAbort);
}

/** Returns null if `work` exceeded the limit and was aborted. */
function runWithTimeout<T>(limitMs: number, work: () => T): { readonly value: T } | null {
  const { script, scriptGlobal } = getThread();
  const state = { hasEnded: false };
  const value = (): T => {
    // Hide the function from simulated programs.
    Reflect.deleteProperty(scriptGlobal, WORK);
    try {
      return work();
    } finally {
      state.hasEnded = true;
    }
  };
  Object.defineProperty(scriptGlobal, WORK, { value, configurable: true });
  try {
    // `displayErrors` would put a line of our minified source before the stack of an error.
    return { value: script.runInThisContext({ timeout: limitMs, displayErrors: false }) as T };
  } catch (error) {
    if (state.hasEnded || (error as NodeJS.ErrnoException).code !== TIMED_OUT) throw error;
    return null;
  }
}

/**
 * Drains pending ticks, which would otherwise run on the host's event loop, forever if they
 * reschedule themselves.
 */
function dropJobs({ hosts }: Simulation, outside: number): void {
  for (const host of hosts) host.onUncaught = () => true;
  withoutNewTicks(() => {
    for (let areDone = false; !areDone;) {
      try {
        areDone = runWithTimeout(SLICE_MS, runPromiseJobs) !== null;
      } catch {
        // The run has already been aborted, so the error is ignored.
      }
      leaveContexts(outside);
    }
  });
}

function formatTimeoutMessage(
  simulation: Simulation,
  limitMs: number,
  cpuMs: number,
  realMs: number,
): string {
  const seconds = limitMs / 1_000;
  const cause =
    cpuMs >= limitMs / 2
      ? `it used about ${seconds} s of CPU time without returning to the event loop. Check for an infinite loop. If the computation is just slow`
      : `it did not return to the event loop for ${(realMs / 1_000).toFixed(1)} s, although it used less than the limit of ${seconds} s of CPU time. Check for a blocking call. If the machine was just busy or suspended`;
  return `${findActingNode(simulation)} timed out ${describeMoment(simulation)}: ${cause}, raise the limit with ${LIMIT_VARIABLE}=${Math.ceil(seconds * 4)}.`;
}

function formatStallMessage(simulation: Simulation, limitMs: number, realMs: number): string {
  return `${findActingNode(simulation)} ran for about ${Math.round(realMs / 1_000)} s without waiting ${describeMoment(simulation)}. Check for an infinite loop. One event may use ${limitMs / 1_000} s of CPU time (${LIMIT_VARIABLE}).`;
}

function findActingNode({ hosts, lastEvent }: Simulation): string {
  const globals = AmbientGuard.programGlobals;
  const acting = hosts.find(({ ownGlobals }) => globals !== null && ownGlobals === globals);
  return acting?.name ?? hosts[lastEvent.node]?.name ?? 'a node';
}

function describeMoment({ lastEvent, nowUs }: Simulation): string {
  return `during ${describeEvent(lastEvent)} at ${(nowUs / 1_000_000).toFixed(3)} s`;
}

function describeEvent({ kind, name }: Simulation['lastEvent']): string {
  if (kind === START) return 'startup';
  if (kind === TIMER) return 'a timer callback';
  return name === null ? 'an event' : `the event "${name}"`;
}

/** Returns the CPU time of this thread. */
function readCpuMs(): number {
  const { user, system } = cpuUsage!();
  return (user + system) / 1_000;
}
