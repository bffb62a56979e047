// Overview: etcd's lease lock. The servers (server.ts) replicate a key-value store with revisions
// and leases (store.ts) through Raft, and the leader expires the leases. Clients (lock.ts) queue by
// creating a key under the lock's prefix, and the key with the lowest create revision holds the
// lock. The monitor applies the same log to its own store to check every grant.

import type { ConfigOf } from '../../kit/config/config-table.ts';
import { countLeaseExpirations, wait } from '../../kit/waits.ts';
import {
  createRaftSection,
  endLocks,
  enterLockPhase,
  findUntriedTiming,
  getLockTimeline,
  listDelayRisks,
  listLockDelayBounds,
  listSkipped,
  LOCK_METRICS,
  lockWorkload,
  measureLocks,
  resourceMessageTypes,
  ResourceNode,
  sectionWaits,
  validateEnsembleSize,
  validateFencing,
  validateLockName,
} from '../common/index.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import {
  ConfigError,
  type ConfigContext,
  type ProtocolDefinition,
  type RecoveryContext,
  type Wait,
} from '../../kit/protocol.ts';
import { electionWait, raft, type RaftConfig } from '../../consensus/raft/index.ts';
import { bugs, CORRECT } from './bugs.ts';
import { EtcdClient } from './client.ts';
import { configTable, type EtcdConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { etcdMessageTypes } from './messages.ts';
import { checksKey, EtcdMonitor } from './monitor.ts';
import { lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';
import { getRequestTimeoutUs } from './server.ts';
import { smallRuns, smallRunVariants } from './small-runs.ts';

/** A write needs three round trips, as well as two fsyncs. */
const WRITE_HOPS = 6;

const METRICS = {
  ...LOCK_METRICS,
  'handover-max': {
    unit: 'us',
    description: 'longest wait for a lock after its holder had released or lost it',
  },
} as const;

/** etcd's lease lock. The last server of the topology is the protected resource. */
export const etcd: ProtocolDefinition<EtcdConfig, EtcdMonitor> = defineProtocol({
  name: 'etcd',
  config: { options: configTable, resolve: resolveConfig, clientKeys: ['holds'] },
  monitor: {
    create: (context) => new EtcdMonitor(context),
    onNodeChange: (monitor, node, change) => {
      if (change === 'crash') monitor.crashed(node);
    },
    onPhase: enterLockPhase,
    onEnd: endLocks,
  },
  nodes: {
    classes: CORRECT,
    createServer: ({ env, config, servers, monitor }, classes) =>
      env.id === servers.at(-1)
        ? new ResourceNode(env, config.resourceChecks, monitor?.checker ?? null)
        : new classes.server(env, config, servers, monitor),
    createClient: (context, classes) => new EtcdClient(context, classes.lock),
    messageTypes: [...etcdMessageTypes, ...resourceMessageTypes, ...raft.messageTypes],
    marks: [
      'acquired',
      'writing',
      'released',
      'lost',
      'leased',
      'leaseLost',
      'watching',
      ...raft.marks,
    ],
  },
  workload: { ...lockWorkload, validateKey: validateLockName },
  checks: {
    model: 'counter',
    invariants,
    findUntriedTiming,
    listSkipped: (config) => [
      ...listSkipped(config),
      ...(checksKey(config) ? [] : [{ property: 'grant-has-key', reason: 'checkBelief is false' }]),
    ],
    listRisks: (config) => listDelayRisks(config, config.ttlUs),
    listDelayBounds: (config) =>
      listLockDelayBounds(config, { setting: 'ttl', maxUs: config.ttlUs }),
  },
  liveness: { recovery },
  metrics: {
    definitions: METRICS,
    measure: (monitor) => ({ ...measureLocks(monitor), 'handover-max': monitor.handoverUs() }),
  },
  bugs: { planted: bugs },
  report: {
    product: {
      description: 'an etcd 3.4.23 cluster with revisions and leases, and the clientv3 lock',
      lacks:
        'authentication, compaction, membership changes, learners, and the 5 s timeout that clientv3 uses until its first keepalive response',
    },
    view,
    createLaneReader: lane,
    markTexts,
    lockTimeline: getLockTimeline,
  },
  search: {
    campaign: {
      smallRuns,
      smallRunVariants,
      variants: [],
      focuses: [],
      stallUs: ({ ttlUs, expiryCheckUs, lockDelayUs, requestTimeoutUs }: EtcdConfig) =>
        Math.max(ttlUs + expiryCheckUs + lockDelayUs, requestTimeoutUs),
      // A write needs three round trips (client to server, server to leader, leader to quorum) and
      // two fsyncs.
      answersWithinUs: ({ requestTimeoutUs }: EtcdConfig) => Math.floor(requestTimeoutUs / 3),
    },
    monitorState: { ignored: ['#config', 'usage'] },
  },
});

/** Exported for code that serves the same store through another API. */
export { EtcdServer, getRequestTimeoutUs } from './server.ts';
export type { Caller } from './server.ts';
export type { EtcdConfig } from './config.ts';
export type { EtcdMessage, EtcdReply } from './messages.ts';
export type { Change, FieldCompare, KeyEvent, KeyValue, Operation, Outcome } from './store.ts';

/**
 * Recovery waits for the leases of crashed clients, which a new leader restarts, and then for the
 * lock-delay.
 */
function recovery(config: EtcdConfig, context: RecoveryContext): readonly Wait[] {
  const leases = countLeaseExpirations(context, WRITE_HOPS, config.requestTimeoutUs);
  return [
    electionWait(config.raft),
    wait('ttl', config.ttlUs, leases),
    wait('expiryCheck', config.expiryCheckUs, leases),
    wait('lockDelay', config.lockDelayUs, leases),
    wait('requestTimeout', config.requestTimeoutUs, context.servers * leases),
    // A client may still wait for a request that the faults have lost.
    ...(config.fencedRetries ? [] : [wait('server timeout', getRequestTimeoutUs(config))]),
    ...sectionWaits(config, context),
  ];
}

/**
 * Returns the minimum TTL in µs. A lease must outlast an election (etcd 3.4, server.go, minTTL). A
 * real server rounds this up to whole seconds.
 */
export function getMinTtlUs({
  electionTimeoutMinUs,
}: Pick<RaftConfig, 'electionTimeoutMinUs'>): number {
  return Math.ceil((electionTimeoutMinUs * 3) / 2);
}

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
function resolveConfig(
  section: ConfigOf<typeof configTable>,
  { input, serverCount }: ConfigContext,
): EtcdConfig {
  const replicas = serverCount - 1;
  validateEnsembleSize('etcd', replicas, section.weakEnsemble);
  const [minUs, maxUs] = section.electionTimeoutUs;
  // Such a TTL is only possible on a tuned cluster.
  const isTuned =
    input['electionTimeout'] === undefined &&
    section.ttlUs < getMinTtlUs({ electionTimeoutMinUs: minUs });
  const tuned = isTuned
    ? { ...section, electionTimeoutUs: [minUs / 2, maxUs / 2] as const }
    : section;
  const core = { ...createRaftSection(tuned), preVote: section.preVote };
  const config = { ...tuned, raft: raft.parseConfig(core, replicas) };
  validateTtl(config);
  // Only an explicit value is checked. The default may exceed a short acquire timeout, and the
  // client still gets a result within that timeout.
  if (input['requestTimeout'] !== undefined) validateRequestTimeout(config);
  validateFencing(config, ['revision']);
  return config;
}

function validateTtl({ raft: core, ttlUs }: EtcdConfig): void {
  const minUs = getMinTtlUs(core);
  if (ttlUs < minUs)
    throw new ConfigError(
      'ttl',
      `a lease of ${ttlUs / 1_000} ms can expire during one election; a real server would silently extend it`,
      `write at least ${minUs / 1_000}ms`,
    );
}

function validateRequestTimeout({ requestTimeoutUs, acquireTimeoutUs }: EtcdConfig): void {
  if (requestTimeoutUs > acquireTimeoutUs)
    throw new ConfigError(
      'requestTimeout',
      `one request of ${requestTimeoutUs / 1_000} ms would outlast the acquire timeout of ${acquireTimeoutUs / 1_000} ms`,
      `write at most ${acquireTimeoutUs / 1_000}ms, or increase acquireTimeout`,
    );
}
