import { choice, delay, duration, period } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ensembleRows, judgedRows, workerRows } from '../common/index.ts';
import type { RaftConfig } from '../../consensus/raft/index.ts';
import { LEASE_COUNTS } from './lease-count.ts';

export const configTable = {
  ttl: duration(
    '10s',
    "Time to live of a client's lease, which the client renews three times in that time; at least one and a half election timeouts.",
  ),
  leaseCounted: choice(
    LEASE_COUNTS,
    'From when a client counts its lease: from when it sent the request, or as clientv3 does, which counts from the answer and checks once a second.',
  ),
  expiryCheck: period('500ms', 'How often the leader looks for leases that have ended.', {
    because: (ms) => `a check every ${ms} ms fills the run with checks`,
  }),
  lockDelay: duration(
    '0s',
    'How long nobody may take the lock of a holder whose lease has ended, as in Chubby (Burrows 2006, §2.4); a release frees at once.',
    {
      most: '60s',
      because: (ms) =>
        `with a lock-delay of ${ms / 1_000} s one dead holder keeps its lock from everybody for longer than Chubby's bound of a minute`,
    },
  ),
  ...ensembleRows,
  acquireTimeout: delay(
    '60s',
    'How long a contender waits for the lock before it gives up and deletes its key.',
    { why: 'with an acquire timeout of 0 every contender gives up at once' },
  ),
  requestTimeout: period(
    '500ms',
    'How long a client waits for a server before it asks the next one; a change takes up to six ways through the network.',
    {
      because: (ms) =>
        `a change takes up to six ways through the network, more than ${ms} ms: nobody would ever get a lease`,
    },
  ),
  fence: choice(
    ['none', 'revision'],
    'Where fencing tokens come from: nowhere, or the revision that created the key of the contender.',
  ),
  ...judgedRows,
  ...workerRows,
};

/** Durations in µs. */
export interface EtcdConfig extends ConfigOf<typeof configTable> {
  /** Of the replication core. */
  readonly raft: RaftConfig;
}
