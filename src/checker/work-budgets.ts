import type { CheckAllOptions } from './consistency/lattice/check-all.ts';
import { DEFAULT_MEMORY_BUDGET } from './consistency/lattice/memory-budget.ts';
import { DEFAULT_BUDGET } from './linearizability/search/budget.ts';
import { DEFAULT_ORDER_WORK } from './transactions/isolation.ts';

/**
 * One number for the limits of every consistency: as many configurations for linearizability, and of the others' work as
 * many times the default as that is.
 */
export function budgetsFor(
  configurations: number,
): Pick<CheckAllOptions, 'linearizableBudget' | 'memoryBudget' | 'transactionWork'> {
  const share = configurations / DEFAULT_BUDGET.configurations;
  const scaled = (work: number): number => Math.max(1, Math.round(work * share));
  const { saturationWork, searchStates, pairingWork } = DEFAULT_MEMORY_BUDGET;
  return {
    // Fewer configurations need no less memory; more of them do need more.
    linearizableBudget: {
      configurations,
      bytes: Math.max(DEFAULT_BUDGET.bytes, scaled(DEFAULT_BUDGET.bytes)),
    },
    memoryBudget: {
      saturationWork: scaled(saturationWork),
      searchStates: scaled(searchStates),
      pairingWork: scaled(pairingWork),
    },
    transactionWork: scaled(DEFAULT_ORDER_WORK),
  };
}
