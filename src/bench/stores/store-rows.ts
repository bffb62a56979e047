/** One store of the matrix: the keys of a scenario file that make it. */
export interface StoreRow {
  readonly id: string;
  readonly title: string;
  readonly set: Readonly<Record<string, unknown>>;
}

const replication = (
  id: string,
  title: string,
  config: Readonly<Record<string, unknown>>,
  more: Readonly<Record<string, unknown>> = {},
): StoreRow => ({ id, title, set: { config, ...more } });

const servers = (count: number): Readonly<Record<string, unknown>> => ({
  topology: { servers: count, clients: 4 },
});

const tiers = (
  id: string,
  title: string,
  config: Readonly<Record<string, unknown>>,
  names: readonly string[] = ['shop', 'redis', 'db'],
): StoreRow => ({
  id,
  title,
  set: {
    protocol: 'tiers',
    topology: { servers: names, clients: 4 },
    config: { tiers: config },
  },
});

/** Copies are up to so far behind. */
const BEHIND = { shipEvery: '50ms' };
/** Some messages take much longer than others. */
const UNEVEN = { network: { latency: { exponential: { mean: '20ms' } } } };
const MAJORITY = { acknowledge: 'majority', primaryShows: 'acknowledged' };

/** The stores, from one server to several regions. */
export const STORE_ROWS: readonly StoreRow[] = [
  replication('single', 'one server that syncs', { failover: 'none' }, servers(1)),
  replication(
    'single-no-sync',
    'one server that does not sync',
    { failover: 'none', flush: 'never' },
    servers(1),
  ),
  replication('async', 'primary, asynchronous copies', {}),
  replication('async-unfenced', 'the same; a cut-off primary serves on', { fenced: false }),
  replication('async-random', 'asynchronous; readers ask any copy', { ...BEHIND, reads: 'random' }),
  replication('async-pinned', 'asynchronous; readers ask their copy', {
    ...BEHIND,
    reads: 'pinned',
  }),
  replication('async-own-writes', 'the same; the primary for 200 ms after a write', {
    ...BEHIND,
    reads: 'pinned',
    primaryAfterWrite: '200ms',
  }),
  replication('async-token', 'asynchronous; readers bring a token', {
    ...BEHIND,
    reads: 'session',
  }),
  replication('semi-sync', 'one copy has it before others see it', {
    acknowledge: 2,
    primaryShows: 'acknowledged',
  }),
  replication('semi-sync-timeout', 'the same, and asynchronous after 200 ms', {
    acknowledge: 2,
    primaryShows: 'acknowledged',
    acknowledgeWithin: '200ms',
    afterThat: 'asynchronous',
  }),
  replication('semi-sync-after-commit', 'others see it before a copy has it', { acknowledge: 2 }),
  replication('write-all', 'all copies have it; readers ask any', {
    acknowledge: 'all',
    primaryShows: 'acknowledged',
    reads: 'random',
  }),
  replication('chain', 'chain, read at the tail', { writes: 'chain' }, servers(4)),
  replication(
    'craq',
    'chain, read anywhere (CRAQ)',
    { writes: 'chain', reads: 'random' },
    servers(4),
  ),
  replication(
    'quorum',
    'R + W > N, versions asked for',
    { writes: 'quorum', clock: 'asked', repair: 'never' },
    UNEVEN,
  ),
  replication(
    'quorum-clocks',
    'R + W > N, versions by clocks that differ',
    { writes: 'quorum', clock: 'wall' },
    { clocks: { n1: { offset: '300ms' } } },
  ),
  replication('abd', 'R + W > N, readers write back (ABD)', {
    writes: 'quorum',
    clock: 'asked',
    repair: 'before',
  }),
  replication('abd-no-sync', 'the same, without syncing', {
    writes: 'quorum',
    clock: 'asked',
    repair: 'before',
    flush: 'never',
  }),
  replication('paxos-each-key', 'Paxos for each key, without a leader (Cassandra SERIAL)', {
    writes: 'quorum',
    clock: 'promised',
  }),
  replication(
    'one-one',
    'N = 3, R = W = 1, hints and comparison',
    { writes: 'quorum', readCopies: 1, writeCopies: 1 },
    servers(5),
  ),
  replication(
    'sloppy',
    'sloppy quorum',
    { writes: 'quorum', sloppy: true, clock: 'asked' },
    servers(5),
  ),
  replication('regions', 'three regions, the last writer wins', { writes: 'regions' }),
  replication('regions-causal', 'three regions in causal order', {
    writes: 'regions',
    causal: true,
  }),
  replication('regions-gossip', 'three regions that gossip all they have', {
    writes: 'regions',
    spread: 'gossip',
  }),
  replication('majority-token', 'a majority has it; readers bring a token (ZooKeeper)', {
    ...MAJORITY,
    ...BEHIND,
    copiesShow: 'acknowledged',
    reads: 'session',
  }),
  { id: 'raft', title: 'Raft, ReadIndex (etcd)', set: { protocol: 'raft' } },
  {
    id: 'raft-leader-local',
    title: 'Raft, the leader answers at once',
    set: { protocol: 'raft', config: { reads: 'leaderLocal' } },
  },
  {
    id: 'raft-lease',
    title: 'Raft, the leader answers within its lease',
    set: { protocol: 'raft', config: { reads: 'lease', checkQuorum: true, stickyLeader: true } },
  },
  tiers('cache-aside', 'database behind a cache, deleted after each write', {
    shop: { asks: { db: {} }, cache: { at: 'redis', ttl: '1s' } },
  }),
  tiers('cache-lease', 'the same, filled in by leave alone', {
    shop: { asks: { db: {} }, cache: { at: 'redis', ttl: '1s', lease: true } },
  }),
  tiers('cache-set', 'database behind a cache that is set after each write', {
    shop: { asks: { db: {} }, cache: { at: 'redis', ttl: '1s', onWrite: 'set-after' } },
  }),
  tiers(
    'cache-in-process',
    'a cache in the memory of each of two services',
    { shop: { servers: ['shop1', 'shop2'], asks: { db: {} }, cache: { at: 'shop', ttl: '1s' } } },
    ['shop1', 'shop2', 'db'],
  ),
  tiers('write-behind', 'a cache takes writes, the database comes to know later', {
    shop: { asks: { db: {} }, cache: { at: 'redis', onWrite: 'write-behind', lease: true } },
  }),
  tiers(
    'queue',
    'writes go through a queue, reads to the database',
    {
      shop: { asks: { queue: {} } },
      queue: { consumers: 1, asks: { db: {} } },
    },
    ['shop', 'queue', 'db'],
  ),
  { id: 'multi-paxos', title: 'Multi-Paxos', set: { protocol: 'multi-paxos' } },
];

/** One server, and a database behind a cache, have no sides that a partition could divide. */
export function hasCopies({ id, set }: StoreRow): boolean {
  return set['protocol'] !== 'tiers' && !id.startsWith('single');
}
