import type { FaultDefinition } from './fault-definition.ts';
import type { FieldsOf } from './fault-keys.ts';
import { CLOCKS } from './kinds/clocks.ts';
import { DISKS } from './kinds/disks.ts';
import { MESSAGES } from './kinds/messages.ts';
import { PARTITIONS } from './kinds/partitions.ts';
import { PROCESSES } from './kinds/processes.ts';
import { SOCKETS } from './kinds/sockets.ts';

/**
 * Every kind of fault, by the name that files use. The order is that of the words of a nemesis, and so part of what a seed
 * draws.
 */
export const FAULT_KINDS = {
  ...PARTITIONS,
  ...MESSAGES,
  ...PROCESSES,
  ...DISKS,
  ...CLOCKS,
  ...SOCKETS,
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

/** All that is known of a kind, where it does not matter which keys it has. */
export function definitionOf(kind: FaultKind): FaultDefinition {
  // Whoever asks passes the action of the same kind, whose fields the type cannot tie to it.
  return FAULT_KINDS[kind] as unknown as FaultDefinition;
}

export const FAULT_DEFINITIONS: readonly (readonly [FaultKind, FaultDefinition])[] = (
  Object.keys(FAULT_KINDS) as FaultKind[]
).map((kind) => [kind, definitionOf(kind)]);
