import { invariants as commitInvariants } from '../two-phase/index.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';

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
