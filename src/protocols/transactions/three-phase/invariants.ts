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
 * Returns true for faults that only crash or restart a server, so that a timeout really means a
 * crash.
 */
export function isCrashOnly(kind: string): boolean {
  const { on, atOnce, takesDown } = getFaultDefinition(kind as FaultKind);
  return takesDown === true || (on === 'process' && atOnce === true);
}
