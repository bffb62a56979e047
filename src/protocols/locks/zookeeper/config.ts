import {
  choice,
  count,
  duration,
  flag,
  orWord,
  period,
  workedOut,
} from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ensembleRows, judgedRows, workerRows } from '../common/index.ts';
import type { ReplicaConfig } from './server/replica.ts';

export const configTable = {
  tick: period('2s', 'The unit of session time (tickTime).'),
  sessionTimeout: duration(
    '10s',
    'Silence of a client after which its session expires, from 2 to 20 ticks.',
  ),
  ...ensembleRows,
  snapshotEvery: count(0, 'Applied log entries between two snapshots of a server; 0 takes none.'),
  lock: choice(
    ['mutex', 'read-write', 'semaphore'],
    'Which recipe clients use; with read-write, the operation `read` takes the lock to read.',
  ),
  permits: count(2, 'How many clients may hold a semaphore at once.', [1], {
    needs: 'lock: semaphore',
  }),
  acquireTimeout: period(
    '60s',
    'How long a contender waits for the lock before it gives up and deletes its node.',
  ),
  onSuspended: choice(
    ['assume-lost', 'deadline', 'keep'],
    'What a holder does when its connection is lost: stop, go on until its own clock says that the session is over, or go on until a server says so.',
  ),
  fence: choice(
    ['none', 'czxid'],
    "Where fencing tokens come from: nowhere, or the zxid that created the contender's node.",
  ),
  watch: choice(
    ['predecessor', 'all'],
    'Whom a contender watches: the one before it, or all others, which wakes the whole herd.',
  ),
  watchWith: choice(
    ['data', 'exists'],
    'Which read sets the watch; exists leaves one behind on a node that is gone.',
    { needs: 'watch: predecessor' },
  ),
  guid: flag(true, 'Whether a random part of the name protects a create whose answer is lost.'),
  guaranteedDelete: flag(
    true,
    'Whether a delete whose answer is lost is sent again until it is answered.',
  ),
  retryWhenGone: flag(
    false,
    'Whether a contender whose node is gone begins again by itself, until its acquire timeout.',
  ),
  reenter: flag(
    false,
    'Whether a holder takes its lock a second time around the write, as a method that calls another.',
  ),
  cleanParent: flag(false, "Whether the client that leaves a lock's folder empty deletes it."),
  downgrade: flag(
    false,
    'Whether a writer takes the lock to read before it lets go of the one to write; only with lock: read-write.',
  ),
  revokeAfter: orWord(
    'never',
    null,
    period(
      '500ms',
      "How long a contender waits before it asks the holder to let go, by writing `__REVOKE__` into the holder's node.",
    ),
  ),
  firstSequence: count(
    0,
    'Where the counters of sequential names begin: near their overflow, for instance.',
    [0, 0x7fff_ffff],
  ),
  ...judgedRows,
  ...workerRows,
  holdReads: flag(
    workedOut('true unless lock: mutex', ({ config }) => config['lock'] !== 'mutex'),
    'Whether a read holds its lock as long as a write does.',
  ),
};

/** Durations in µs. */
export interface ZookeeperConfig extends ConfigOf<typeof configTable> {
  /** Of the replication core. */
  readonly raft: ReplicaConfig;
}
