import { invariants as commitInvariants } from '../two-phase/index.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';

/** Paxos Commit has no presumed outcome and no heuristic decisions. */
const NOT_APPLICABLE = ['presumption-true', 'heuristics-reported', 'no-heuristic-damage'];

/** The invariants of two-phase commit, plus one for consensus. */
export const invariants: readonly InvariantDefinition[] = [
  ...commitInvariants.filter(({ name }) => !NOT_APPLICABLE.includes(name)),
  {
    name: 'chosen-before-announced',
    statement:
      'An outcome is sent only after F+1 acceptors have persisted it in one ballot, or a participant has voted no.',
    source: 'Gray & Lamport 2006, §4; TLA+ module PaxosCommit, action Decide',
  },
];
