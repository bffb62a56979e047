import type { InvariantDefinition } from '../../kit/protocol.ts';

/** The invariants that {@link LockChecker} checks for every lock service. */
export const lockInvariants: readonly InvariantDefinition[] = [
  {
    name: 'mutual-exclusion-belief',
    concerns: 'belief',
    statement:
      'Two clients never believe that they hold the same lock at once; no lease can guarantee this under process pauses.',
    source: 'Kleppmann 2016, How to do distributed locking',
  },
  {
    name: 'belief-within-grant',
    concerns: 'belief',
    statement: "A client believes that it holds a lock only while the service's grant is valid.",
    source: 'Gray & Cheriton 1989, Leases',
  },
  {
    name: 'mutual-exclusion-effect',
    concerns: 'data',
    statement: "The resource applies no other client's write during a holder's critical section.",
    source: 'Kleppmann 2016; Burrows 2006 (Chubby), sequencers',
  },
  {
    name: 'no-lost-update',
    concerns: 'data',
    statement: 'Every applied write increases the counter by exactly one.',
    source: 'Jepsen, lock workloads',
  },
  {
    name: 'token-monotone',
    statement: 'The fencing tokens of a lock strictly increase in grant order.',
    source: 'Kleppmann 2016',
  },
  {
    name: 'newest-token-accepted',
    statement: 'The resource never rejects the highest token that was issued.',
    source: 'Kleppmann 2016: tokens are compared as numbers',
  },
];
