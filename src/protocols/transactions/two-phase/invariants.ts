import type { InvariantDefinition } from '../../kit/protocol.ts';

/**
 * Invariants that `monitor.ts` checks after every event. `termination` is checked at the end of the
 * recovery period.
 */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'agreement',
    concerns: 'data',
    statement:
      "All resource managers end a transaction with the same outcome, which matches the coordinator's decision.",
    source: 'AC1; Bernstein, Hadzilacos & Goodman 1987, §7.3',
  },
  {
    name: 'commit-validity',
    statement: 'A transaction commits only if every resource manager has voted yes or read-only.',
    source: 'AC2; Bernstein, Hadzilacos & Goodman 1987, §7.3',
  },
  {
    name: 'abort-validity',
    statement: 'A transaction aborts only after a no vote, a failure, a timeout or a crash.',
    source: 'AC3; Bernstein, Hadzilacos & Goodman 1987, §7.3',
  },
  {
    name: 'stability',
    statement: 'A durable decision never changes, even across restarts.',
    source: 'AC4; Bernstein, Hadzilacos & Goodman 1987, §7.3',
  },
  {
    name: 'persist-before-send',
    statement: 'Votes, decisions and acknowledgements are sent only after they are synced to disk.',
    source: 'Gray 1978, §5.8.3.3; Mohan, Lindsay & Obermarck 1986, §2',
  },
  {
    name: 'promise-kept',
    statement:
      'A participant that voted yes ends its branch only on receiving the decision, apart from heuristics.',
    source: 'Gray 1978, §5.8.3.3',
  },
  {
    name: 'locks-kept',
    statement: 'A prepared branch holds its locks until the decision, even across restarts.',
    source: 'X/Open XA §2.3; Mohan, Lindsay & Obermarck 1986, §2',
  },
  {
    name: 'no-orphan',
    statement:
      'No Prepare is sent for a decided transaction, and no participant votes yes on a branch that has ended.',
    source: 'tikv/tikv#7364; apache/incubator-seata#3220',
  },
  {
    name: 'presumption-true',
    statement:
      'The outcome that a coordinator presumes for an unknown transaction is the actual outcome.',
    source: 'Mohan, Lindsay & Obermarck 1986, §3; Lampson & Lomet 1993, §3',
  },
  {
    name: 'forget-safely',
    statement:
      'A coordinator forgets a transaction only when no participant can still inquire about it.',
    source: 'Mohan, Lindsay & Obermarck 1986, §2',
  },
  {
    name: 'heuristics-reported',
    statement: 'A heuristic outcome is reported before it is forgotten.',
    source: 'X/Open XA §2.3.3',
  },
  {
    name: 'no-heuristic-damage',
    statement: 'No heuristic outcome differs from the decision.',
    source: 'X/Open XA §2.3.3',
  },
  {
    name: 'conservation',
    concerns: 'data',
    statement:
      'Money and goods are conserved at all times, counting unapplied committed branches, and no account is overdrawn.',
    source: 'bank transfer invariant',
  },
  {
    name: 'isolation',
    statement: 'An audit sees a consistent state of all accounts, never half of a transfer.',
    source: 'Eswaran, Gray, Lorie & Traiger 1976 (two-phase locking)',
  },
  {
    name: 'two-phase-locking',
    statement:
      'A branch that votes to commit acquired its locks before the coordinator accepted its work.',
    source: 'Eswaran, Gray, Lorie & Traiger 1976 (two-phase locking)',
  },
  {
    name: 'once-per-request',
    statement: 'A request that a client retries is committed at most once.',
    source: 'end-to-end argument: Saltzer, Reed & Clark 1984',
  },
  {
    name: 'unique-names',
    statement: 'Transaction ids are unique, even across restarts.',
    source: 'X/Open XA §4.2: an xid is globally unique',
  },
  {
    name: 'termination',
    from: 'healed',
    statement:
      'After the faults are healed, every resource manager learns and acknowledges every decision.',
    source: 'AC5; Bernstein, Hadzilacos & Goodman 1987, §7.3',
  },
];
