import { invariants as commitInvariants } from '../two-phase/index.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';
import { getFaultDefinition, type FaultKind } from '../../../sim/index.ts';

/**
 * Three-phase commit has no presumed outcome or heuristics, and prepared participants may decide
 * together.
 */
const NOT_APPLICABLE = [
  'promise-kept',
  'presumption-true',
  'stability',
  'heuristics-reported',
  'no-heuristic-damage',
];

/**
 * The applicable invariants of two-phase commit. Two conflicting decisions are reported as
 * `agreement`.
 */
export const invariants: readonly InvariantDefinition[] = commitInvariants.filter(
  ({ name }) => !NOT_APPLICABLE.includes(name),
);

/**
 * Properties that are violated when two sides of a partition presume each other crashed and decide
 * differently.
 */
const SPLIT_BRAIN_PROPERTIES = ['agreement', 'conservation', 'linearizable'];

/**
 * The protocol treats every timeout as a crash (Skeen 1981), so it is exempt under faults that
 * delay live servers.
 */
export function findExemption(property: string, faults: readonly string[]): string | null {
  const silencing = faults.filter((kind) => !isCrashOnly(kind as FaultKind));
  if (silencing.length === 0 || !SPLIT_BRAIN_PROPERTIES.includes(property)) return null;
  return `three-phase commit treats a timeout as a crash, but this run delayed or partitioned live servers (${silencing.join(', ')}); it guarantees agreement only under crash faults (Skeen 1981)`;
}

/**
 * Returns true for faults that only crash or restart a server, so that a timeout really means a
 * crash.
 */
function isCrashOnly(kind: FaultKind): boolean {
  const { on, atOnce, takesDown } = getFaultDefinition(kind);
  return takesDown === true || (on === 'process' && atOnce === true);
}
