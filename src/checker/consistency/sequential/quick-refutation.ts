import type { History } from '../../../history/index.ts';
import { toMemory } from '../causal/memory-of-history.ts';
import { resolveReads } from '../causal/reads-from.ts';
import { searchWriters } from './writer-search.ts';

const PASSES = 25;
const SEARCH_STATES = 50;

/**
 * Whether a few passes over a history with repeated values refute sequential consistency. False
 * proves nothing. Returns undefined for other histories, whose exact check is cheap.
 */
export function refutesSequentialQuickly(history: History): boolean | undefined {
  const converted = toMemory(history);
  if (converted.kind !== 'memory' || resolveReads(converted.memory).kind === 'unique')
    return undefined;
  const { memory } = converted;
  const budget = { saturationWork: PASSES * memory.steps, searchStates: SEARCH_STATES };
  return searchWriters(memory, budget)?.verdict === 'violated';
}
