import { responseInvariants } from '../key-value/index.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';

/**
 * Invariants that `ghost/monitor.ts` checks after every event, even if no client could observe a
 * violation.
 */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'election-safety',
    statement:
      'Each term has at most one leader, and only that server sends leader messages for it.',
    source: 'Raft §5.2, Figure 3',
  },
  {
    name: 'election-quorum',
    statement:
      'A leader has the votes of a majority, or of both majorities during joint consensus.',
    source: 'Raft §5.2, §6',
  },
  {
    name: 'one-vote-a-term',
    statement: 'A server votes for at most one candidate per term, even across crashes.',
    source: 'Raft §5.2',
  },
  {
    name: 'leader-append-only',
    statement: 'A leader never removes entries from its own log.',
    source: 'Raft §5.3, Figure 3',
  },
  {
    name: 'log-matching',
    statement:
      'Two logs that have an entry with the same index and term are identical up to that entry.',
    source: 'Raft §5.3, Figure 3',
  },
  {
    name: 'log-shape',
    statement:
      'Log indexes are contiguous, and entry terms never decrease or exceed the current term.',
    source: 'Raft §5.3',
  },
  {
    name: 'leader-completeness',
    statement: 'A leader has every entry that was committed in an earlier term.',
    source: 'Raft §5.4, Figure 3',
  },
  {
    name: 'state-machine-safety',
    statement: 'No two servers commit or apply different entries at the same index.',
    source: 'Raft §5.4.3, Figure 3',
  },
  {
    name: 'deterministic-apply',
    statement: 'The same entries produce the same state and results on every server.',
    source: 'Raft §2: state machines are deterministic',
  },
  {
    name: 'exactly-once',
    statement: 'A command that a client retries within its session takes effect only once.',
    source: 'Raft §8, dissertation §6.3',
  },
  {
    name: 'apply-in-order',
    statement: 'Entries are applied once each, in order and without gaps.',
    source: 'Raft Figure 2',
  },
  {
    name: 'state-ordering',
    statement: 'On every server, compacted index <= applied index <= commit index <= last index.',
    source: 'Raft Figure 2',
  },
  {
    name: 'commit-monotonic',
    statement: 'A running server never lowers its commit index.',
    source: 'Raft Figure 2',
  },
  {
    name: 'own-term-commit',
    statement: 'A leader commits by counting replicas only for entries from its own term.',
    source: 'Raft §5.4.2',
  },
  {
    name: 'committed-on-durable-quorum',
    statement: 'An entry that a leader commits is durable on a majority.',
    source: 'Raft §5.3, Figure 2',
  },
  {
    name: 'committed-never-removed',
    statement: 'No server removes a committed entry from its log.',
    source: 'Raft §5.4',
  },
  {
    name: 'promise-after-durable',
    statement:
      "A vote, an acknowledgement or a leader's own entry counts only after it is synced to disk.",
    source: 'Raft Figure 2',
  },
  {
    name: 'recovery-is-faithful',
    statement: 'A restarted server recovers everything that was durable.',
    source: 'Raft Figure 2',
  },
  {
    name: 'progress-is-sound',
    statement:
      "A leader's match index for a member reflects only that member's acknowledgements in the current term.",
    source: 'Raft §5.3',
  },
  {
    name: 'term-monotonic',
    statement: "A server's term never decreases, even across restarts.",
    source: 'Raft §5.1',
  },
  {
    name: 'message-term',
    statement: 'No message carries a term that its sender has not reached.',
    source: 'raft.tla, MessageTermsLtCurrentTerm',
  },
  {
    name: 'snapshot-is-prefix',
    statement: 'A snapshot contains the state, sessions, term and membership as of its last index.',
    source: 'Raft §7',
  },
  {
    name: 'snapshot-moves-forward',
    statement:
      'Installing a snapshot never rolls back the state machine or discards matching later entries.',
    source: 'Raft §7, Figure 13',
  },
  {
    name: 'latest-membership-in-force',
    statement: 'A server uses the latest membership in its log.',
    source: 'Raft §6',
  },
  {
    name: 'membership-change-rules',
    statement:
      'A leader makes one membership change at a time, after committing in its term, by one voter or by joint consensus.',
    source: 'dissertation §4.1, Raft §6',
  },
  {
    name: 'roles-follow-membership',
    statement: 'Only voters start elections.',
    source: 'dissertation §4.2',
  },
  {
    name: 'removed-leader-resigns',
    statement: 'A leader steps down once a membership that excludes it is committed.',
    source: 'Raft §6',
  },
  {
    name: 'answers-are-committed',
    statement: 'A command is acknowledged to its client only after it is committed.',
    source: 'Raft §5.3, §8',
  },
  {
    name: 'reads-are-fresh',
    statement:
      'A read reflects every write acknowledged before it arrived, unless the configuration allows stale reads.',
    source: 'Raft §8, dissertation §6.4',
  },
  {
    name: 'lease-is-exclusive',
    statement: 'No later term has a leader while a read is served under a lease.',
    source: 'dissertation §6.4.1',
  },
  ...responseInvariants,
  {
    name: 'resources-are-bounded',
    statement:
      'The numbers of uncommitted, unacknowledged and compactable entries stay within their limits.',
    source: 'etcd-io/raft, MaxUncommittedEntriesSize and MaxInflightMsgs',
  },
  {
    name: 'leader-within-bound',
    from: 'healed',
    statement: 'After the faults are healed, a leader is elected within the liveness bound.',
    source: 'Raft §5.2, §5.6',
  },
  {
    name: 'logs-converge',
    from: 'healed',
    statement:
      'After the faults are healed, all members converge on the same log, commit index and state.',
    source: 'Raft §5.3',
  },
  {
    name: 'replication-progresses',
    from: 'healed',
    statement:
      'On a healed network, no log index is rejected and no snapshot chunk is resent indefinitely.',
    source: 'Raft §5.3',
  },
  {
    name: 'terms-settle',
    from: 'idle',
    statement: 'In an idle, fault-free cluster, a leader that reaches every member keeps its term.',
    source: 'Raft §5.6; dissertation §4.2.3, §9.6',
  },
  {
    name: 'handovers-succeed',
    from: 'healed',
    statement: 'On a healed network, a leadership transfer eventually succeeds.',
    source: 'dissertation §3.10',
  },
];

/** Only the key-value store has an operator to exercise these. */
export const exercisedInvariants: readonly InvariantDefinition[] = [
  {
    name: 'membership-changes-succeed',
    from: 'healed',
    statement: 'On a healed network, a requested change of the voters is committed.',
    source: 'Raft §6',
  },
  {
    name: 'logs-are-compacted',
    from: 'healed',
    statement: 'With snapshots enabled, every member discards applied entries.',
    source: 'Raft §7',
  },
];
