import type { History } from '../../../history/history.ts';
import type { Memory } from '../causal/memory.ts';
import { measuredReads, type StaleRead } from './stale-reads.ts';

/** The inconsistency window that a history shows. */
export interface InconsistencyWindow {
  /** Reads whose writer is known; only these are measured. */
  readonly reads: number;
  readonly staleReads: number;
  /** 0 when no read was stale; NaN when stale reads have no times. */
  readonly longestUs: number;
  readonly longestEvents: number;
  readonly mostVersionsBehind: number;
  /** The stalest reads, by age in events, at most ten. */
  readonly worst: readonly StaleRead[];
}

const WORST = 10;

/** How old the values were that reads returned, at least. */
export function inconsistencyWindow(history: History, memory: Memory): InconsistencyWindow {
  let reads = 0;
  let staleReads = 0;
  let longestUs = 0;
  let longestEvents = 0;
  let mostVersionsBehind = 0;
  let worst: StaleRead[] = [];
  for (const { stale } of measuredReads(history, memory)) {
    reads += 1;
    if (stale === null) continue;
    staleReads += 1;
    longestUs = Math.max(longestUs, stale.ageUs);
    longestEvents = Math.max(longestEvents, stale.ageEvents);
    mostVersionsBehind = Math.max(mostVersionsBehind, stale.versionsBehind);
    worst.push(stale);
    if (worst.length >= 4 * WORST) worst = stalest(worst);
  }
  return {
    reads,
    staleReads,
    longestUs,
    longestEvents,
    mostVersionsBehind,
    worst: stalest(worst),
  };
}

const stalest = (reads: readonly StaleRead[]): StaleRead[] =>
  reads.toSorted((a, b) => b.ageEvents - a.ageEvents || a.read - b.read).slice(0, WORST);
