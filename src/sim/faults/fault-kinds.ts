import type { FaultDefinition } from './fault-definition.ts';
import type { FieldsOf } from './fault-keys.ts';
import { CLOCKS } from './kinds/clocks.ts';
import { CLUSTERS } from './kinds/clusters.ts';
import { CONNECTIONS } from './kinds/connections.ts';
import { DISKS } from './kinds/disks.ts';
import { LATE_MESSAGES } from './kinds/late-messages.ts';
import { MESSAGES } from './kinds/messages.ts';
import { MOCKS } from './kinds/mocks.ts';
import { OPERATIONS } from './kinds/operations.ts';
import { PARTITIONS } from './kinds/partitions.ts';
import { PROCESSES } from './kinds/processes.ts';
import { SOCKETS } from './kinds/sockets.ts';

/**
 * Every fault kind, indexed by its name in scenario files. The order determines the order of the
 * nemesis entries, so changing it changes the faults that a seed generates.
 */
export const FAULT_KINDS = {
  ...PARTITIONS,
  ...MESSAGES,
  ...LATE_MESSAGES,
  ...PROCESSES,
  ...DISKS,
  ...CLOCKS,
  ...SOCKETS,
  ...CONNECTIONS,
  ...CLUSTERS,
  ...MOCKS,
  ...OPERATIONS,
};

type Kinds = typeof FAULT_KINDS;
export type FaultKind = keyof Kinds;

/**
 * The kind and the parameters of a fault. Times are in microseconds, and probabilities in parts per
 * million.
 */
export type FaultAction = {
  [Kind in FaultKind]: { readonly kind: Kind } & FieldsOf<Kinds[Kind]['keys']>;
}[FaultKind];

/** Returns the definition of a fault kind, without the specific types of its keys. */
export function getFaultDefinition(kind: FaultKind): FaultDefinition {
  // The cast is safe because callers always pass an action of the same kind to the definition.
  return FAULT_KINDS[kind] as unknown as FaultDefinition;
}

export const FAULT_DEFINITIONS: readonly (readonly [FaultKind, FaultDefinition])[] = (
  Object.keys(FAULT_KINDS) as FaultKind[]
).map((kind) => [kind, getFaultDefinition(kind)]);
