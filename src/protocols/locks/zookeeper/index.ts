// Overview: ZooKeeper locks. The servers in `server/` replicate a znode tree with sessions and
// watches, ordered by Raft instead of ZAB. The clients in `client/` implement Apache Curator's
// mutex, read-write lock and semaphore on ephemeral sequential znodes. The monitor (monitor.ts)
// applies the same transactions to its own tree and checks the queues and the sessions against it.

import { countLeaseExpirations, wait } from '../../kit/waits.ts';
import { excuseWith } from '../../kit/exemption.ts';
import {
  createGoals,
  endLocks,
  enterLockPhase,
  findUntriedTiming,
  getLockTimeline,
  hasLockQuorum,
  listLockDelayBounds,
  listSkipped,
  LOCK_METRICS,
  lockWorkload,
  measureLocks,
  resourceMessageTypes,
  ResourceNode,
  sectionWaits,
} from '../common/index.ts';
import { listRisks } from './risks.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { ProtocolDefinition, RecoveryContext, Wait } from '../../kit/protocol.ts';
import { electionWait, raft } from '../../consensus/raft/index.ts';
import { bugs } from './bugs.ts';
import { ZookeeperClient } from './client/client.ts';
import { campaign } from './campaign.ts';
import { configTable, type ZookeeperConfig } from './config.ts';
import { GOALS } from './features.ts';
import { invariants } from './invariants.ts';
import { zkMessageTypes } from './messages.ts';
import { ZookeeperMonitor } from './monitor.ts';
import { resolveConfig, validateOperation, validateLockKey } from './parse-config.ts';
import { getWriteRetentionUs, ZookeeperServer } from './server/server.ts';
import { lane, view } from './view.ts';
import { CORRECT } from './classes.ts';
import { markTexts } from './mark-texts.ts';

/** A write goes to a server, to the leader and to the quorum, and back. */
const WRITE_HOPS = 6;

const METRICS = {
  ...LOCK_METRICS,
  'wakeups-max': { unit: 'count', description: 'most contenders that one change to a queue woke' },
  'leaked-watches': {
    unit: 'count',
    description: 'watches that were set on a deleted znode of a queue, and therefore never fire',
  },
} as const;

/** ZooKeeper lock recipes. The last server of the topology is the protected resource. */
export const zookeeper: ProtocolDefinition<ZookeeperConfig, ZookeeperMonitor> = defineProtocol({
  name: 'zookeeper',
  config: { options: configTable, resolve: resolveConfig, clientKeys: ['holds'] },
  monitor: {
    create: (context) => new ZookeeperMonitor(context),
    onNodeChange: (monitor, node, change) => {
      if (change === 'crash') monitor.crashed(node);
      monitor.assumptions.changed(node, change);
    },
    observe: (monitor, run) => monitor.observe(run),
    onEvent: (monitor) => {
      monitor.raft.waits.endEvent();
    },
    onPhase: (monitor, phase) => {
      enterLockPhase(monitor, phase);
      if (phase === 'healed') monitor.healed();
    },
    onEnd: (monitor) => {
      endLocks(monitor);
      monitor.ended();
      monitor.herds.reportLargestHerd();
    },
  },
  nodes: {
    classes: CORRECT,
    createServer: ({ env, config, servers, monitor }, classes) =>
      env.id === servers.at(-1)
        ? new classes.resource(env, config.resourceChecks, monitor?.checker ?? null)
        : new classes.server(env, config, servers, monitor),
    createClient: (context, classes) => new ZookeeperClient(context, classes),
    messageTypes: [...zkMessageTypes, ...resourceMessageTypes, ...raft.messageTypes],
    marks: [
      'acquired',
      'watching',
      'writing',
      'released',
      'lost',
      'downgraded',
      'reread',
      'asks',
      'askedBack',
      'connected',
      'disconnected',
      'expired',
      'suspended',
      'reconnected',
      'sessionLost',
      ...raft.marks,
    ],
  },
  workload: { ...lockWorkload, validateOperation, validateKey: validateLockKey },
  checks: {
    model: 'counter',
    invariants,
    findUntriedTiming,
    findExemption: excuseWith(),
    listSkipped: (config, { features }) => [...listSkipped(config), ...features.listUnexercised()],
    listRisks,
    listDelayBounds: (config) =>
      listLockDelayBounds(config, { setting: 'sessionTimeout', maxUs: config.sessionTimeoutUs }),
  },
  liveness: {
    recovery,
    listPending: (monitor) => monitor.unfinished(),
    listLagging: (monitor) => monitor.listLagging(),
    exerciseFeatures: ({ features }, run) => {
      features.exercise(run);
    },
    idleState: {
      retentionUs: (config) => getWriteRetentionUs(config) + config.tickUs,
      listTables: (program, _config, context) =>
        program instanceof ZookeeperServer ||
        program instanceof ZookeeperClient ||
        program instanceof ResourceNode
          ? program.listTables(context)
          : [],
    },
    quorumCore: { suffices: (_config, servers, core) => hasLockQuorum(servers, core) },
  },
  metrics: {
    definitions: METRICS,
    measure: (monitor) => ({
      ...measureLocks(monitor),
      'wakeups-max': monitor.herds.maxWakeups,
      'leaked-watches': monitor.queues.leakedWatches,
    }),
  },
  bugs: { planted: bugs },
  report: {
    product: {
      description:
        'a ZooKeeper 3.8 ensemble with sessions, znodes and watches, and the lock recipes of Apache Curator 5.4',
      lacks:
        'ZAB (Raft orders the transactions, with a no-op entry for each new leader), ACLs, container and TTL znodes, observers, membership changes',
    },
    view,
    createLaneReader: lane,
    markTexts,
    lockTimeline: (monitor) => ({
      ...getLockTimeline(monitor),
      queue: monitor.queueLog.entries,
      releases: monitor.releaseLog.releases,
    }),
  },
  search: {
    campaign,
    goals: createGoals<keyof typeof GOALS, ZookeeperMonitor>(GOALS),
    monitorState: {
      ignored: [
        '#config',
        'underWay',
        '#underWay',
        'usage',
        '#usage',
        'maxWakeups',
        'leakedWatches',
        'releaseLog',
        'features',
        '#run',
        '#runningReplicas',
        '#holders',
        'assumptions',
        '#assumptions',
      ],
    },
  },
});

/** Exported for code that serves the same tree through another API. */
export { ZookeeperServer };
export type { ZookeeperConfig } from './config.ts';
export type { Closed, WatchEvent, ZkMessage, ZkReply } from './messages.ts';
export type { Operation, OperationResult, Stat } from './server/txn.ts';

/**
 * Recovery waits for the followers of a silent leader, and for the sessions of crashed clients, whose
 * timeouts a new leader restarts. A client that lost its server also waits for its read timeout and
 * tries the other servers, which takes at most two session timeouts.
 */
function recovery(config: ZookeeperConfig, context: RecoveryContext): readonly Wait[] {
  const { sessionTimeoutUs, tickUs } = config;
  const sessions = countLeaseExpirations(context, WRITE_HOPS, sessionTimeoutUs / context.servers);
  return [
    wait('syncLimit', config.raft.syncLimitUs),
    electionWait(config.raft),
    wait('sessionTimeout', sessionTimeoutUs, 2 + sessions),
    wait('tick', tickUs, sessions),
    ...sectionWaits(config, context),
  ];
}
