import { noNeedlessWait } from '../kit/needless-waits.ts';
import type { InvariantDefinition } from '../kit/protocol.ts';

/**
 * Invariants of the replicas. If a configuration does not guarantee one, the report shows the
 * reason.
 */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'one-primary',
    statement: 'An epoch has at most one primary.',
    source: 'Raft §5.2; redis.io/docs: Sentinel, configuration epochs',
  },
  {
    name: 'same-order',
    statement: 'A write has the same log position on every replica that has it.',
    source: 'Schneider 1990, state machine approach; MySQL replica_preserve_commit_order',
  },
  {
    name: 'acknowledged-kept',
    statement: 'A new primary has every acknowledged write.',
    source: 'Raft §5.4; dev.mysql.com/doc: lossless semisynchronous replication',
  },
  {
    name: 'copies-agree',
    concerns: 'data',
    statement:
      'After the last write and the last fault, all replicas eventually have the same writes.',
    source: 'Terry et al. 1995 (Bayou), eventual consistency',
    from: 'healed',
    atEnd: true,
  },
  noNeedlessWait,
];
