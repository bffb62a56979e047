import {
  DEFAULT_SEQUENTIAL_BUDGET,
  type SequentialBudget,
} from '../sequential/sequential-consistency.ts';

/** Work limits of a judgement; every unit is the same on every machine. */
export interface MemoryBudget extends SequentialBudget {
  /** Steps over all ways to pair reads with writes, when values repeat. */
  readonly pairingWork: number;
}

export const DEFAULT_MEMORY_BUDGET: MemoryBudget = {
  ...DEFAULT_SEQUENTIAL_BUDGET,
  pairingWork: 2_000_000,
};
