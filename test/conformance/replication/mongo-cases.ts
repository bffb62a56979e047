import {
  killAfterUnreplicatedWrite,
  type ReplicationCase,
  createUnreplicatedWriteCase,
  writeEverywhere,
} from './replication-case.ts';

export const MONGO_CASES: readonly ReplicationCase[] = [
  createUnreplicatedWriteCase('mongodb-w1', { write: 'done', 'others read': 'new' }),
  createUnreplicatedWriteCase('mongodb-majority', { write: 'waits', 'others read': 'old' }),
  ...['mongodb-w1', 'mongodb-majority'].map((system): ReplicationCase => ({
    title: 'a write that no replica has when the primary dies is lost, also on the old primary',
    system,
    run: async (cluster) => {
      const { write, next } = await killAfterUnreplicatedWrite(cluster);
      const after = await cluster.read(next);
      await cluster.restart('a');
      await cluster.waitUntilReplica('a');
      await cluster.waitForValue('a', 'old');
      return { write, 'read after the failover': after };
    },
    expected: {
      write: system === 'mongodb-majority' ? 'waits' : 'done',
      'read after the failover': 'old',
    },
  })),
  {
    title: 'a write that one of two replicas has survives the loss of the primary',
    system: 'mongodb-majority',
    run: async (cluster) => {
      await writeEverywhere(cluster, 'old');
      await cluster.blockReplication('b');
      const write = await cluster.write('a', 'new');
      await cluster.kill('a');
      await cluster.unblockReplication('b');
      const next = await cluster.waitForFailover();
      await cluster.waitForValue(next, 'new');
      return { write, 'read after the failover': await cluster.read(next) };
    },
    expected: { write: 'done', 'read after the failover': 'new' },
  },
];
