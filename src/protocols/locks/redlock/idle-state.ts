import { isNeighbourKey, MAX_AOF_RECORDS, RedisNode } from '../../../redis/index.ts';
import type { IdleState, RecoveryContext, TableSize } from '../../kit/protocol.ts';
import { ResourceNode } from '../common/index.ts';
import { RedlockClient } from './client/client.ts';
import type { RedlockConfig } from './config.ts';

/** A lock has its own key, a token counter, and the queue and the timeouts of its waiters. */
const KEYS_PER_LOCK = 4;
/** A late request leaves a waiter in the queue and in the timeouts, until the next acquisition. */
const MAX_QUEUE_ENTRIES_PER_CLIENT = 6;

export const idleState: IdleState<RedlockConfig> = {
  retentionUs: ({ ttlUs, redis }) => ttlUs + redis.activeExpiryUs,
  listTables: (program, config, context) => {
    if (program instanceof RedisNode) return listServerTables(program, config, context);
    if (program instanceof ResourceNode) return program.listTables(context);
    return program instanceof RedlockClient ? program.listTables() : [];
  },
};

function listServerTables(
  server: RedisNode,
  { alsoLocks, fair }: RedlockConfig,
  { clients, keys }: RecoveryContext,
): TableSize[] {
  const entries = server.store.entries().filter(([key]) => !isNeighbourKey(key));
  let queued = 0;
  for (const [, { value }] of entries) {
    if (typeof value === 'string') continue;
    if (value.kind === 'list') queued += value.items.length;
    else if (value.kind === 'sorted-set') queued += value.members.length;
  }
  const maxWaiters = clients.length * keys;
  return [
    {
      name: 'keys',
      size: entries.length,
      maxSize: KEYS_PER_LOCK * keys + Object.values(alsoLocks).flat().length,
    },
    { name: 'queue entries', size: queued, maxSize: MAX_QUEUE_ENTRIES_PER_CLIENT * maxWaiters },
    { name: 'AOF records', size: server.aofRecordCount, maxSize: MAX_AOF_RECORDS },
    {
      name: 'subscriptions',
      size: server.subscriptionCount,
      maxSize: maxWaiters,
      ...(fair && {
        keptBecause:
          'each fair waiter has its own channel, and a server cannot tell that its UNSUBSCRIBE was lost',
      }),
    },
  ];
}
