// Overview: Checks sequential consistency, which is NP-complete in general. For registers with
// distinct values, saturation.ts derives ordering constraints and frontier-search.ts backtracks
// over the remaining choices. Other data types use the state-space search in
// specification-search.ts. sequential-core.ts shrinks a violation to a small counterexample.

import type { Memory } from '../causal/memory.ts';
import { HappensBefore, WITHOUT_CLOCKS } from '../causal/happens-before.ts';
import { resolveReads, type Execution } from '../causal/reads-from.ts';
import { FrontierSearch } from './frontier-search.ts';
import { saturate } from './saturation.ts';
import { describeExhaustedBudget, type SequentialOutcome } from './sequential-outcome.ts';
import { createMemoryProblem, createModelProblem } from './sequential-problems.ts';
import { searchSpecification, type SequentialProblem } from './specification-search.ts';
import type { History } from '../../../history/index.ts';
import type { ObjectTask } from '../../linearizability/compile/search-tasks.ts';

/** Limits on the search for a sequential order, in machine-independent units. */
export interface SequentialBudget {
  /** The maximum number of steps that saturation visits. */
  readonly saturationWork: number;
  /**
   * The maximum number of dead-end states that a search caches. Each takes 4 bytes per process and
   * per key.
   */
  readonly searchStates: number;
}

/** Each greedy step looks at every chain, so beyond this saturation finds a violation sooner. */
const MAX_GREEDY_CHAINS = 200;

export const DEFAULT_SEQUENTIAL_BUDGET: SequentialBudget = {
  saturationWork: 20_000_000,
  searchStates: 200_000,
};

/**
 * Checks sequential consistency (Lamport 1979) of a register history: some total order must respect
 * program order, with each read returning the latest write. A greedy pass runs first, because it is
 * cheap and usually succeeds. Then saturation looks for a cycle, and a bounded search decides the
 * rest. The result is exact within the budget. If a value was written twice, the search runs over
 * register values instead.
 */
export function checkSequentialMemory(
  memory: Memory,
  budget: SequentialBudget = DEFAULT_SEQUENTIAL_BUDGET,
): SequentialOutcome {
  const resolution = resolveReads(memory);
  if (resolution.kind === 'ambiguous')
    return search(
      createMemoryProblem(memory),
      'search over values (a value was written twice)',
      budget,
    );
  return checkSequentialExecution(resolution.execution, budget);
}

/** A step with a writer in `from` but no `read` value need only come after that writer. */
export function checkSequentialExecution(
  execution: Execution,
  budget: SequentialBudget,
): SequentialOutcome {
  const greedy =
    execution.memory.chains > MAX_GREEDY_CHAINS ? undefined : tryGreedyOrder(execution);
  if (greedy !== undefined) return greedy;
  const { relation, violation } = saturate(execution, budget.saturationWork);
  if (violation !== undefined)
    return { verdict: 'violated', procedure: 'saturation', proof: { execution, violation } };
  const result = new FrontierSearch(relation).search(budget.searchStates);
  switch (result.kind) {
    case 'witness':
      return {
        verdict: 'holds',
        procedure:
          result.states === 0 ? 'saturation, then a greedy search' : 'saturation, then search',
        order: Array.from(result.order, (step) => execution.memory.operation[step]!),
      };
    case 'refuted':
      return {
        verdict: 'violated',
        procedure: 'saturation, then exhaustive search',
        proof: undefined,
      };
    case 'budget':
      return {
        verdict: 'inconclusive',
        procedure: 'saturation, then search',
        reason: describeExhaustedBudget(result, execution.memory),
      };
  }
}

/**
 * Tries one greedy pass in recorded order, without backtracking. This finds the order of most valid
 * histories.
 */
function tryGreedyOrder(execution: Execution): SequentialOutcome | undefined {
  const relation = new HappensBefore(execution, WITHOUT_CLOCKS);
  const result = new FrontierSearch(relation).search(1);
  if (result.kind !== 'witness') return undefined;
  const order = Array.from(result.order, (step) => execution.memory.operation[step]!);
  return { verdict: 'holds', procedure: 'a greedy search', order };
}

/** Checks sequential consistency for any data type, given one compiled search task per object. */
export function checkSequentialObjects(
  history: History,
  tasks: readonly ObjectTask[],
  budget: SequentialBudget = DEFAULT_SEQUENTIAL_BUDGET,
): SequentialOutcome {
  const problem = createModelProblem(history, tasks);
  const procedure = 'search over the states of all objects';
  return search(problem, procedure, budget);
}

function search(
  problem: SequentialProblem,
  procedure: string,
  budget: SequentialBudget,
): SequentialOutcome {
  const result = searchSpecification(problem, budget.searchStates);
  switch (result.kind) {
    case 'witness':
      return {
        verdict: 'holds',
        procedure,
        order: result.order.map((step) => problem.operation[step]!),
      };
    case 'refuted':
      return { verdict: 'violated', procedure, proof: undefined };
    case 'budget':
      return {
        verdict: 'inconclusive',
        procedure,
        reason: describeExhaustedBudget(result, problem),
      };
  }
}
