import { NEVER } from '../../../history/index.ts';
import type { Budget } from './budget.ts';
import { depthFirstSearch } from './depth-first-search.ts';
import { frontierSearch } from './frontier-search.ts';
import type { SearchResult } from './search-result.ts';
import type { SearchTask } from './search-task.ts';

/** A search result, with the algorithm that produced it. */
export type PortfolioResult = SearchResult & { readonly by: 'depth-first' | 'frontier' };

/** The budget of the first depth-first attempt, in configurations per operation. */
const FIRST_TRY = 8;
const MIN_FIRST_TRY = 4_000;

/**
 * Runs a short depth-first search, which decides most linearizable histories quickly. If that is
 * inconclusive, the frontier search gets half of the remaining budget, and a second depth-first
 * search gets the rest.
 */
export function portfolioSearch(
  task: SearchTask,
  budget: Budget,
  witness = false,
): PortfolioResult {
  const { bytes } = budget;
  const crashed = task.complete.reduce((count, end) => (end === NEVER ? count + 1 : count), 0);
  const base = Math.max(MIN_FIRST_TRY, FIRST_TRY * task.op.length);
  // Crashed operations slow the frontier search down much more than the depth-first search.
  const extra = Math.min(Math.floor(budget.configurations / 4), base * crashed * crashed);
  const tryFirst = Math.min(budget.configurations, base + extra);
  const first = depthFirstSearch(task, { configurations: tryFirst, bytes }, witness);
  if (first.outcome !== 'exhausted') return { ...first, by: 'depth-first' };
  let work = first.work;
  const half = Math.max(0, Math.floor((budget.configurations - work) / 2));
  const second = frontierSearch(task, { configurations: half, bytes }, witness);
  work += second.work;
  if (second.outcome !== 'exhausted') return { ...second, work, by: 'frontier' };
  const rest = Math.max(0, budget.configurations - work);
  const third = depthFirstSearch(task, { configurations: rest, bytes }, witness);
  work += third.work;
  if (third.outcome !== 'exhausted') return { ...third, work, by: 'depth-first' };
  // Every search ran out of budget, so report the one that linearized the longest prefix.
  const tries: PortfolioResult[] = [
    { ...first, by: 'depth-first' },
    { ...second, by: 'frontier' },
    { ...third, by: 'depth-first' },
  ];
  const best = tries.reduce((a, b) => (getProvenLength(b) > getProvenLength(a) ? b : a));
  return { ...best, work };
}

function getProvenLength(result: SearchResult): number {
  return result.outcome === 'exhausted' ? result.provenReturns : 0;
}
