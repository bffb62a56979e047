import hostPerfHooks, { type RecordableHistogram } from 'node:perf_hooks';

import type { LibraryModules } from '../../node-internals/index.ts';
import type { Clocks } from '../globals/clocks.ts';
import { monitorLoopDelay, type LoopDelayOptions } from './loop-delay.ts';
import { rejectFeature } from './unsupported-apis.ts';
import type { ProcessContext } from '../process-context.ts';

/** The entries that native code of Node.js creates. Nothing is collected, so `gc` has none. */
const NATIVE_ENTRY_TYPES = ['http2', 'quic'];

/** The exports that TypeScript has no types for yet. */
const host = hostPerfHooks as unknown as Record<
  'createSlidingWindowHistogram' | 'importHistogram',
  (argument: unknown) => RecordableHistogram
>;

/**
 * Creates the `perf_hooks` module of one process. Its times count from the start of the process.
 */
export function createPerfHooks(
  context: ProcessContext,
  clocks: Clocks,
  library: LibraryModules,
): object {
  const reject = (feature: string, advice: string): Error =>
    rejectFeature(context, `perf_hooks.${feature}`, advice);
  const histograms = {
    createHistogram: hostPerfHooks.createHistogram,
    importHistogram: host.importHistogram,
    createSlidingWindowHistogram: (options?: { readonly chunkDuration?: number }) => {
      const histogram = host.createSlidingWindowHistogram(options);
      if (options?.chunkDuration === undefined) return histogram;
      throw reject(
        'createSlidingWindowHistogram({ chunkDuration })',
        'Use recordsPerChunk instead.',
      );
    },
  };
  return library.createPerfHooks({
    nowMs: () => clocks.uptimeUs / 1_000,
    idleMs: () => Math.max(0, clocks.uptimeUs - clocks.busyUs) / 1_000,
    startedAtMs: () => clocks.startedAtMs,
    onReuse: (reset) => {
      context.onReuse(reset);
    },
    histograms,
    monitorEventLoopDelay: (options?: LoopDelayOptions & { samplePerIteration?: boolean }) => {
      if (options?.samplePerIteration !== true)
        return monitorLoopDelay(library.loop.phases, options);
      throw reject(
        'monitorEventLoopDelay({ samplePerIteration })',
        'Use the resolution option instead.',
      );
    },
    onObserve: (type) => {
      if (!NATIVE_ENTRY_TYPES.includes(type)) return;
      context.host.simulation.limits.note({
        kind: 'performance-entries',
        message: `${context.host.name} observes ${JSON.stringify(type)} performance entries, which are not simulated: its PerformanceObserver received none.`,
      });
    },
  });
}
