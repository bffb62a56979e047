import { REPLICAS, type ReplicationCase, writeEverywhere } from './replication-case.ts';

/** The timeout is in milliseconds, because it is passed to MariaDB as a number. */
const LONG_TIMEOUT = { acknowledgeWithin: '60000ms', failover: 'none' };

export const MARIADB_CASES: readonly ReplicationCase[] = [
  ...['mysql-semi-sync', 'mysql-semi-sync-after-commit'].map((system): ReplicationCase => ({
    title: 'a commit that no replica receives survives a restart of the primary',
    system,
    config: LONG_TIMEOUT,
    run: async (cluster) => {
      await writeEverywhere(cluster, 'old');
      for (const replica of REPLICAS) await cluster.blockReplication(replica);
      const write = await cluster.write('a', 'new');
      const before = await cluster.read('a');
      await cluster.kill('a');
      await cluster.restart('a');
      return {
        write,
        'others read': before,
        'others read after the restart': await cluster.read('a'),
      };
    },
    expected: {
      write: 'waits',
      'others read': system === 'mysql-semi-sync' ? 'old' : 'new',
      'others read after the restart': 'new',
    },
  })),
  {
    title: 'a commit succeeds without any replica after its timeout',
    system: 'mysql-semi-sync',
    config: { acknowledgeWithin: '300ms', failover: 'none' },
    run: async (cluster) => {
      await writeEverywhere(cluster, 'old');
      for (const replica of REPLICAS) await cluster.blockReplication(replica);
      const write = await cluster.write('a', 'new');
      return {
        write,
        'others read': await cluster.read('a'),
        'read from a replica': await cluster.read('b'),
      };
    },
    expected: { write: 'done', 'others read': 'new', 'read from a replica': 'old' },
  },
];
