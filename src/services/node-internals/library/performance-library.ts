// Node's own `performance`, marks, measures and observers, on the clock of a simulated process.

import hostPerfHooks, { type PerformanceObserver } from 'node:perf_hooks';

import { createProcessLibrary } from './process-library.ts';

type Exports = Record<string, unknown>;
type Method = (this: PerformanceObserver, ...args: unknown[]) => unknown;

interface PerformanceClock {
  /** The time since the process started. */
  readonly nowMs: () => number;
  /** The part of that time in which the event loop waited. */
  readonly idleMs: () => number;
  /** The wall-clock time of the start. */
  readonly startedAtMs: () => number;
}

export interface PerformanceParts extends PerformanceClock {
  readonly process: NodeJS.Process;
  readonly setImmediate: (callback: () => void) => unknown;
  readonly onReuse: (reset: () => void) => void;
  /** The replacements for the exports that record histograms. */
  readonly histograms: Readonly<Exports>;
  readonly monitorEventLoopDelay: unknown;
  /** Called with each type of entry that the program starts to observe. */
  readonly onObserve: (type: string) => void;
}

export interface PerformanceLibrary {
  /** The `perf_hooks` module. */
  readonly exports: Exports;
  /** The functions with which `net`, `dns` and `http` record their entries. */
  readonly recorder: Exports;
}

const constants = hostPerfHooks.constants as unknown as Readonly<Record<string, number>>;
const getMilestone = (name: string): number => constants[`NODE_PERFORMANCE_MILESTONE_${name}`]!;
const noop = (): undefined => undefined;
/** The length of the arrays of milestones and of observer counts. */
const SLOTS = 16;

export function createPerformanceLibrary(parts: PerformanceParts): PerformanceLibrary {
  const { process } = parts;
  const due = new Set<() => void>();
  let isBuffering = false;
  const setImmediate = (callback: () => void): void => {
    // Each `fetch` overflows the full buffer of resource timings, which is not worth an event.
    if (isBuffering) {
      process.nextTick(callback);
      return;
    }
    due.add(callback);
    parts.setImmediate(() => {
      if (due.delete(callback)) callback();
    });
  };
  const library = createProcessLibrary({
    bindings: { performance: createBinding(parts) },
    modules: {
      timers: { setImmediate },
      'internal/histogram': { ...parts.histograms, isHistogram },
      'internal/perf/event_loop_delay': parts.monitorEventLoopDelay,
      'internal/perf/event_loop_utilization': { eventLoopUtilization: defineUtilization(parts) },
    },
    process,
  });
  const recorder = library.require('internal/perf/observe') as Exports;
  const bufferTiming = recorder['bufferResourceTiming'] as (entry: unknown) => void;
  recorder['bufferResourceTiming'] = (entry: unknown) => {
    isBuffering = true;
    bufferTiming(entry);
    isBuffering = false;
  };
  const exports = library.require('perf_hooks') as typeof hostPerfHooks;
  const observers = trackObservers(exports.PerformanceObserver.prototype, parts.onObserve);
  parts.onReuse(() => {
    for (const observer of observers) observer.disconnect();
    observers.clear();
    // The library would otherwise wait for an immediate of the previous run.
    for (const callback of due) if (due.delete(callback)) callback();
    for (const type of ['mark', 'measure', 'resource'])
      (recorder['clearEntriesFromBuffer'] as (type: string) => void)(type);
    (
      library.require('internal/perf/usertiming') as { clearMarkTimings(): void }
    ).clearMarkTimings();
  });
  return { exports, recorder };
}

function createBinding({ nowMs, idleMs, startedAtMs, onReuse }: PerformanceParts): object {
  // Start-up takes no simulated time, so its milestones are 0.
  const milestones = new Float64Array(SLOTS);
  milestones[getMilestone('LOOP_EXIT')] = -1;
  const start = (): void => {
    milestones[getMilestone('TIME_ORIGIN_TIMESTAMP')] = startedAtMs() * 1_000;
  };
  start();
  onReuse(start);
  return {
    constants,
    milestones,
    now: nowMs,
    loopIdleTime: idleMs,
    observerCounts: new Uint32Array(SLOTS),
    setupObservers: noop,
    updateGarbageCollectionTracking: noop,
    uvMetricsInfo: noop,
    uvMetricsBuffer: [0, 0, 0],
    uvMetricsBigIntBuffer: [0n, 0n, 0n],
  };
}

function isHistogram(value: unknown): boolean {
  return typeof (value as Exports | null)?.['percentile'] === 'function';
}

/** Node's version divides by zero if no time has passed, which only happens in a simulation. */
function defineUtilization({
  nowMs,
  idleMs,
}: PerformanceClock): typeof hostPerfHooks.eventLoopUtilization {
  return function eventLoopUtilization(first, second) {
    const to = (second && first) ?? { idle: idleMs(), active: Math.max(0, nowMs() - idleMs()) };
    const from = second ?? first ?? { idle: 0, active: 0 };
    const [idle, active] = [to.idle - from.idle, to.active - from.active];
    return { idle, active, utilization: active === 0 ? 0 : active / (idle + active) };
  };
}

function trackObservers(
  prototype: PerformanceObserver,
  onObserve: PerformanceParts['onObserve'],
): Set<PerformanceObserver> {
  const observers = new Set<PerformanceObserver>();
  const original = Reflect.get(prototype, 'observe') as Method;
  prototype.observe = function observe(this: PerformanceObserver, options) {
    original.call(this, options);
    observers.add(this);
    const { type, entryTypes = [type!] } = options as { type?: string; entryTypes?: string[] };
    for (const one of entryTypes) onObserve(one);
  };
  return observers;
}
