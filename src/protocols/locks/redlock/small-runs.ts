import type { CampaignHints, SmallRun } from '../../kit/protocol.ts';
import { contendAt, pauseHolder } from '../common/index.ts';

const LEASE = { ttl: '600ms', resourceTimeout: '100ms' };
const DELAYED_RESTART = { restartDelay: '700ms' };
/** The properties that fail when Redis drops a lock that is still held. */
const LOST_LOCK: SmallRun['properties'] = {
  'mutual-exclusion-grant': 'violated',
  'mutual-exclusion-belief': 'violated',
  'belief-within-grant': 'violated',
  'mutual-exclusion-effect': 'violated',
  'no-lost-update': 'violated',
  linearizable: 'violated',
  sequential: 'violated',
};

export const smallRuns: readonly SmallRun[] = [
  {
    name: 'a lock handed over',
    topology: { servers: 4, clients: 2 },
    config: LEASE,
    duration: '1s',
    script: contendAt('1ms', '10ms'),
  },
  {
    name: 'a fenced holder that is paused beyond its lease',
    topology: { servers: 4, clients: 2 },
    config: {
      ...LEASE,
      hold: '20ms',
      fence: 'quorum-max-writeback',
      aof: 'always',
      checkBelief: false,
      check: 'none',
    },
    duration: '1s',
    script: contendAt('1ms', '700ms'),
    faults: [pauseHolder('850ms')],
  },
  {
    name: 'a lock extended beyond its first lease',
    topology: { servers: 4, clients: 2 },
    config: {
      ...LEASE,
      extend: 'auto',
      extendThreshold: '250ms',
      maxExtensions: 1,
      holds: { c1: '700ms' },
    },
    duration: '1200ms',
    script: contendAt('1ms', '650ms'),
  },
  {
    name: 'two waiters in the queue of a renewed lock',
    topology: { servers: 2, clients: 3 },
    config: {
      ...LEASE,
      allowEven: true,
      fair: true,
      fairWait: '400ms',
      extend: 'watchdog',
      holds: { c1: '1300ms' },
    },
    duration: '2s',
    script: contendAt('1ms', '20ms', '40ms'),
  },
  {
    name: 'a lock handed over across a failover',
    topology: { servers: 3, clients: 2 },
    config: {
      ...LEASE,
      replication: 'async',
      fence: 'none',
      checkBelief: true,
      failoverAfter: '150ms',
      holds: { c1: '400ms' },
    },
    duration: '1s',
    script: contendAt('1ms', '300ms'),
    faults: [{ at: '50ms', kind: 'kill', target: 'n1' }],
    properties: LOST_LOCK,
  },
  {
    name: 'a lock that a full server evicts',
    topology: { servers: 2, clients: 2 },
    config: {
      ...LEASE,
      allowEven: true,
      fence: 'none',
      checkBelief: true,
      maxmemory: '2kb',
      maxmemoryPolicy: 'volatile-ttl',
      neighbourTtl: '1s',
      neighbourWrites: '80ms',
      holds: { c1: '400ms' },
    },
    duration: '1s',
    script: contendAt('1ms', '350ms'),
    // The eviction can also precede the reply that grants the lock.
    properties: { ...LOST_LOCK, 'validity-at-return': 'violated' },
  },
  {
    name: 'a lock on a server that shuts down gracefully',
    topology: { servers: 2, clients: 2 },
    config: {
      ...LEASE,
      ...DELAYED_RESTART,
      allowEven: true,
      serverClock: 'monotonic',
      holds: { c1: '100ms' },
    },
    duration: '1200ms',
    script: contendAt('1ms', '1050ms'),
    faults: [{ at: '50ms', for: '250ms', kind: 'stop', target: 'n1' }],
  },
];

export const smallRunVariants: CampaignHints['variants'] = [
  [
    {},
    { aof: 'always' },
    { ...DELAYED_RESTART, aof: 'everysec' },
    { ...DELAYED_RESTART, aof: 'no' },
    { ...DELAYED_RESTART, save: '1 1', saveTime: '5ms' },
    // This save outlasts an expiry cycle.
    { ...DELAYED_RESTART, save: '1 1', saveTime: '150ms' },
  ],
  [
    {},
    { fence: 'quorum-max-writeback', aof: 'always' },
    { fence: 'single-node-incr', aof: 'always' },
  ],
  [{}, { wait: 'notify' }, { wait: 'notify', newsWithin: '300ms' }, { lockAtLeast: '50ms' }],
  [{}, { alsoLocks: { x: ['y'] } }],
  [{}, { contact: 'sequential' }],
  [{}, { extend: 'watchdog' }],
  [{}, { onLoss: 'abort' }, { onLoss: 'abort', lossCheckInterval: '100ms', checkBelief: false }],
  [{}, { retryCount: 2 }, { retryCount: -1 }],
  [{}, { serverClock: 'monotonic' }],
  [{}, { gap: '5ms' }],
  [{}, { maxmemory: '2kb', neighbourWrites: '500ms', neighbourValue: '4kb', neighbourTtl: '50ms' }],
];
