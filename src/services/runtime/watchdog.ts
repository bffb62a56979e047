import { executionAsyncId } from 'node:async_hooks';
import { Script } from 'node:vm';

import { withoutNewTicks } from '../../node-internals/host/tick-queue.ts';
import { EndlessEventError } from '../../sim/engine/limits.ts';
import { START, TIMER } from '../../sim/engine/event-kind.ts';
import { AmbientGuard } from '../../sim/guard/guard.ts';
import type { Watchdog } from '../../sim/engine/ports.ts';
import { runPromiseJobs } from '../../sim/engine/promise-jobs.ts';
import { leaveContexts } from '../../sim/engine/settle.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import { forgetProcesses } from './machines.ts';

/** Real time, as all here. A part of a run ends by itself after this long. */
const PART_MS = 1_000;
const DEFAULT_LIMIT_MS = 30_000;
/** As many as a timer of the host can wait. */
const MOST_MS = 2 ** 31 - 1 - PART_MS;
const LIMIT = 'SPLITBRAIN_EVENT_SECONDS';

/** Where the script below finds what it is to call. */
const WORK = Symbol.for('splitbrain/watched-work');
const script = new Script(`globalThis[Symbol.for(${JSON.stringify(WORK.description)})]()`);
/** Its `globalThis`: a test runner such as jest gives this module another one. */
const scriptGlobal = new Script('globalThis').runInThisContext() as typeof globalThis;
const TIMED_OUT = 'ERR_SCRIPT_EXECUTION_TIMEOUT';
const now = performance.now.bind(performance);

/**
 * Breaks off a program that does not come to the end of an event, as `for (;;);` never does. Starting to watch costs as much as many
 * events, so a whole part of the run is watched, and ends by itself long before that is too long. Real time decides only about runs that
 * would not end.
 */
class ServiceWatchdog implements Watchdog {
  readonly #limitMs: number;
  #partEndsMs = 0;

  constructor(limitMs: number) {
    this.#limitMs = limitMs;
  }

  get isDue(): boolean {
    return now() > this.#partEndsMs;
  }

  watch(simulation: Simulation, part: () => boolean): boolean {
    const outside = executionAsyncId();
    const putBack = AmbientGuard.remember();
    const partMs = Math.min(PART_MS, this.#limitMs);
    this.#partEndsMs = now() + partMs;
    const done = within(this.#limitMs + partMs, part);
    if (done !== null) return done.value;
    const error = new EndlessEventError(sentenceOf(simulation, this.#limitMs));
    // No `finally` of what was broken off has run.
    leaveContexts(outside);
    dropJobs(simulation, outside);
    putBack();
    forgetProcesses(simulation);
    throw error;
  }
}

/** Null where nothing would break a program off. */
export function serviceWatchdog(): Watchdog | null {
  if ('bun' in process.versions) return null;
  const asked = Number(process.env[LIMIT]) * 1_000;
  return new ServiceWatchdog(asked >= 1 ? Math.min(Math.ceil(asked), MOST_MS) : DEFAULT_LIMIT_MS);
}

/** Null: it took longer, and was broken off. */
function within<T>(limitMs: number, work: () => T): { readonly value: T } | null {
  const state = { hasEnded: false };
  const value = (): T => {
    // A simulated program must not find it.
    Reflect.deleteProperty(scriptGlobal, WORK);
    try {
      return work();
    } finally {
      state.hasEnded = true;
    }
  };
  Object.defineProperty(scriptGlobal, WORK, { value, configurable: true });
  try {
    return { value: script.runInThisContext({ timeout: limitMs }) as T };
  } catch (error) {
    if (state.hasEnded || (error as NodeJS.ErrnoException).code !== TIMED_OUT) throw error;
    return null;
  }
}

/** Ticks that still wait would run in the host's next turn, and those that ask for another one for ever. */
function dropJobs({ hosts }: Simulation, outside: number): void {
  for (const host of hosts) host.onUncaught = () => true;
  withoutNewTicks(() => {
    for (let areDone = false; !areDone;) {
      try {
        areDone = within(PART_MS, runPromiseJobs) !== null;
      } catch {
        // Its run is over: nobody is told.
      }
      leaveContexts(outside);
    }
  });
}

function sentenceOf(simulation: Simulation, limitMs: number): string {
  const { hosts, lastEvent, nowUs } = simulation;
  const globals = AmbientGuard.ownGlobals;
  const acting = hosts.find(({ ownGlobals }) => globals !== null && ownGlobals === globals);
  const name = acting?.name ?? hosts[lastEvent.node]?.name ?? 'a node';
  const seconds = limitMs / 1_000;
  return (
    `${name} does not come to the end of ${wordsOf(lastEvent)} at ${(nowUs / 1_000_000).toFixed(3)} s: it has run for ${seconds} s of real time without waiting. ` +
    `Look there for a loop without an end; if it only computes for long, allow it more with ${LIMIT}=${Math.ceil(seconds * 4)}.`
  );
}

function wordsOf({ kind, name }: Simulation['lastEvent']): string {
  if (kind === START) return 'its start';
  if (kind === TIMER) return 'a timer';
  return name === null ? 'an event' : `the event "${name}"`;
}
