import type { CampaignHints, SmallRun } from '../kit/protocol.ts';

type Section = Readonly<Record<string, unknown>>;

const CALL = { timeout: '50ms' };
const RETRIED = { ...CALL, attempts: 2, pause: '10ms' };

/** A read races with the second write, and another follows it. */
const WRITES_AND_READS = {
  topology: { servers: 3, clients: 2 },
  duration: '400ms',
  script: [
    { at: '10ms', client: 'c1', do: 'write', value: 1 },
    { at: '40ms', client: 'c2', do: 'read' },
    { at: '42ms', client: 'c1', do: 'write', value: 2 },
    { at: '200ms', client: 'c2', do: 'read' },
  ],
};

/** The tier n1 calls the tier n2. */
function connect(caller: Section, call: Section, callee: Section = {}): Section {
  return { tiers: { n1: { ...caller, asks: { n2: call } }, n2: callee } };
}

/** Any cache serves a stale value once an invalidation is lost or late. */
function createCacheRun(onWrite: string, cache: Section, service: Section = {}): SmallRun {
  return {
    ...WRITES_AND_READS,
    name: `writes and reads through a cache (${onWrite})`,
    config: connect({ ...service, cache: { at: 'n3', ttl: '100ms', onWrite, ...cache } }, RETRIED),
    properties: {
      linearizable: 'violated',
      ...(onWrite === 'write-behind' && { 'promises-kept': 'violated' }),
    },
  };
}

export const smallRuns: readonly SmallRun[] = [
  { ...WRITES_AND_READS, name: 'two writes and two reads' },
  {
    ...WRITES_AND_READS,
    name: 'a key that moves to a new shard',
    topology: { servers: 2, clients: 2 },
    config: { tiers: { n1: { grows: { by: ['n2'], at: '30ms' } } } },
  },
  createCacheRun('delete-after', { lease: true, coalesce: true, absent: '50ms' }),
  createCacheRun('delete-before', { warmUp: 1, filter: { keys: 1 }, jitter: 0.5 }),
  createCacheRun('delete-twice', { again: '20ms', placement: 'ring', ejection: 'twemproxy' }),
  createCacheRun('set-after', { stores: 'results' }, { queries: 2 }),
  createCacheRun('write-behind', { again: '20ms' }),
  createCacheRun('none', { at: 'n1' }, { entries: 1, evicts: 'tiny-lfu', sweepEvery: '100ms' }),
];

/** `tiers` is a single key, so each fragment is a whole system. */
export const smallRunVariants: CampaignHints['variants'] = [
  [
    {},
    connect(
      { threads: 1, queue: 1, queries: 2, compute: '2ms' },
      { ...RETRIED, breaker: 'opossum' },
    ),
    connect(
      { limit: { requests: 100, burst: 1 }, adaptiveLimit: {} },
      { ...RETRIED, retryBudget: 50 },
    ),
    connect(
      { optional: ['y'], levels: { essential: ['x'], minCalls: 1 } },
      { ...CALL, maxConcurrency: 1 },
    ),
    connect({}, RETRIED, { table: {}, threads: 1, exists: 0, poisoned: ['y'] }),
    connect(
      {},
      { ...RETRIED, hedgeAfter: '10ms', ejection: 'nginx' },
      { replicas: ['n3'], replicationDelay: '5ms' },
    ),
    connect({}, { ...CALL, everyone: true }, { servers: ['n2', 'n3'], placement: 'ring' }),
    connect({ servers: ['n1', 'n3'] }, RETRIED),
    connect({ services: { n3: { ...RETRIED, keys: ['x'], database: 'n2' } } }, CALL),
    ...['kafka', 'spring-kafka', 'rocketmq', 'rabbitmq'].map((redelivery) =>
      connect({}, RETRIED, { consumers: 1, redelivery, asks: { n3: CALL } }),
    ),
  ],
];
