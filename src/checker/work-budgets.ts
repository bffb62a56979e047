import type { CheckAllOptions } from './consistency/lattice/check-all.ts';
import { DEFAULT_BUDGET } from './linearizability/search/budget.ts';
import { DEFAULT_ORDER_WORK } from './transactions/isolation.ts';
import {
  DEFAULT_SEQUENTIAL_BUDGET,
  type SequentialBudget,
} from './consistency/sequential/sequential-consistency.ts';

/** Work limits of a judgement; every unit is the same on every machine. */
export interface MemoryBudget extends SequentialBudget {
  /** Steps over all ways to pair reads with writes, when values repeat. */
  readonly pairingWork: number;
}

export const DEFAULT_MEMORY_BUDGET: MemoryBudget = {
  ...DEFAULT_SEQUENTIAL_BUDGET,
  pairingWork: 2_000_000,
};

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
