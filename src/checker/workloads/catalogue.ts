import { findModelEntry } from '../model-table.ts';
import { bank } from './bank.ts';
import { causalRegister } from './causal-register.ts';
import { causalReverse } from './causal-reverse.ts';
import { counterBounds, eventualCounter } from './counter-bounds.ts';
import { dirtyReads, strongReads } from './dirty-reads.ts';
import { kafka } from './kafka.ts';
import { leaderElection } from './leader.ts';
import { longFork } from './long-fork.ts';
import { monotonicKeys } from './monotonic.ts';
import { monotonicRows } from './monotonic-rows.ts';
import { predicateInserts } from './predicate-inserts.ts';
import { sequentialParts } from './sequential.ts';
import { broadcast, setFull } from './set-full.ts';
import { atLeastOnceQueue, exactlyOnceQueue } from './total-queue.ts';
import { uniqueIds } from './unique-ids.ts';
import type { Workload } from './workload.ts';

/** All workloads. `model-table.ts` has their descriptions. */
export const WORKLOADS: readonly Workload[] = [
  bank,
  setFull,
  broadcast,
  counterBounds,
  eventualCounter,
  exactlyOnceQueue,
  atLeastOnceQueue,
  uniqueIds,
  longFork,
  causalRegister,
  causalReverse,
  dirtyReads,
  strongReads,
  sequentialParts,
  monotonicKeys,
  monotonicRows,
  kafka,
  predicateInserts,
  leaderElection,
];

/** Finds a workload by its name or an alias. */
export function findWorkload(name: string): Workload | undefined {
  const known = findModelEntry(name)?.name;
  return WORKLOADS.find((workload) => workload.name === known);
}

/**
 * The data type that replaces a workload when the user requests a consistency model, such as
 * `-c linearizable` for a set.
 */
const DATA_TYPES: Readonly<Record<string, string>> = {
  'set-full': 'set',
  'counter-bounds': 'counter',
  'eventual-counter': 'counter',
};

export const getDataType = (workload: string): string | undefined => DATA_TYPES[workload];
