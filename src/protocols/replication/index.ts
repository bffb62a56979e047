// Overview: A replicated key-value store whose configuration selects the replication scheme: a
// primary with log shipping (primary/), leaderless quorums (quorum/), multi-region writes
// (regions/) or chain replication (chain/). systems.ts has presets that model Redis, MySQL,
// PostgreSQL, Cassandra and others. consistency.ts derives the consistency level of a
// configuration, which the history checker then verifies.

import { expandSystem } from '../kit/config/system-presets.ts';
import { defineProtocol } from '../kit/define-protocol.ts';
import { excuseWith } from '../kit/exemption.ts';
import { validateStoreValue } from '../kit/operation-values.ts';
import type { DelayBound, ProtocolDefinition, RecoveryContext, Wait } from '../kit/protocol.ts';
import { wait } from '../kit/waits.ts';
import { bugs } from './bugs.ts';
import { configTable, resolveConfig, validateOperation, type StoreConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { clientMessageTypes } from './messages.ts';
import { METRICS, series, type StoreMonitor } from './monitor.ts';
import { CORRECT, createMonitor, createServer } from './node.ts';
import { chainMessageTypes } from './chain/messages.ts';
import { replicaMessageTypes } from './primary/messages.ts';
import { quorumMessageTypes } from './quorum/messages.ts';
import { listRisks } from './risks.ts';
import { NO_ANTI_ENTROPY } from './quorum/version-monitor.ts';
import { regionMessageTypes } from './regions/messages.ts';
import { getConsistency } from './consistency.ts';
import { lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';
import { smallRuns, smallRunVariants } from './small-runs.ts';
import { SYSTEMS } from './systems.ts';
import { idleState, quorumCore } from './liveness.ts';
import { selectSuite } from './campaign.ts';
import { goals } from './quorum/goals.ts';

/** A replicated key-value store that can be configured to behave like many real systems. */
export const replication: ProtocolDefinition<StoreConfig, StoreMonitor> = defineProtocol({
  name: 'replication',
  config: {
    options: configTable,
    expand: (input, servers) => expandSystem(configTable, SYSTEMS, input, servers),
    resolve: resolveConfig,
  },
  monitor: {
    create: createMonitor,
    observe: (monitor, run) => monitor.waits.observe(run),
    onEvent: (monitor) => {
      monitor.waits.endEvent();
    },
    onNodeChange: (monitor, node, change) => {
      if (change === 'crash') monitor.waits.interrupted(node);
    },
    onPhase: (monitor) => {
      monitor.onHealed?.();
    },
    onEnd: (monitor) => {
      monitor.ended();
    },
  },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context, classes) => new classes.client(context),
    messageTypes: [
      ...clientMessageTypes,
      ...replicaMessageTypes,
      ...quorumMessageTypes,
      ...regionMessageTypes,
      ...chainMessageTypes,
    ],
    marks: ['chain', 'primary', 'discarded', 'asynchronous', 'synchronous'],
  },
  workload: {
    operations: ['read', 'write', 'cas', 'append', 'delete', 'add'],
    validateOperation,
    validateValue: validateStoreValue,
    createFinalWrite: ({ generate }) => generate(['write', 'append', 'add']),
  },
  checks: {
    model: 'kv',
    consistency: getConsistency,
    defaultLevel: 'linearizable',
    listRisks,
    invariants,
    listDelayBounds,
    findExemption: excuseWith(
      (monitor, property, evidence, isUnreliable) =>
        evidence.violation?.exemption ?? monitor.findExemption(property, evidence, isUnreliable),
    ),
    listSkipped: ({ writes, antiEntropyUs }) =>
      writes === 'quorum' && antiEntropyUs === 0
        ? [
            {
              property: 'copies-agree',
              reason: NO_ANTI_ENTROPY,
            },
          ]
        : [],
  },
  liveness: {
    recovery,
    idleState,
    quorumCore,
    listPending: (monitor) => monitor.unfinished(),
    countBacklog: (monitor) => monitor.countBacklog?.() ?? 0,
  },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure(), series },
  bugs: { planted: bugs },
  report: {
    product: {
      description:
        'a replicated key-value store that can be configured to behave like many products',
      lacks:
        'tables and multi-key transactions; a replicated chain master; Merkle trees (anti-entropy sends all versions)',
    },
    view,
    createLaneReader: lane,
    markTexts,
  },
  search: {
    campaign: {
      smallRuns,
      smallRunVariants,
      variants: [],
      focuses: [],
      select: selectSuite,
      // A leaderless read takes three round trips: to its server, to fetch and to repair. The limit
      // is compared with an estimate for one slow round trip, which is twice as long as a usual one.
      answersWithinUs: ({ writes, attemptTimeoutUs }: StoreConfig) =>
        writes === 'quorum' ? (attemptTimeoutUs * 2) / 3 : Infinity,
    },
    goals,
    monitorState: {
      ignored: [
        'features',
        'waits',
        'config',
        '#config',
        '#windows',
        '#responses',
        '#powerLosses',
        '#context',
        '#restarts',
        'atUs',
      ],
    },
  },
});

function listDelayBounds({ deletedKeptUs }: StoreConfig): readonly DelayBound[] {
  if (deletedKeptUs === 0) return [];
  const statement = 'A write reaches a replica while the tombstone of a later delete still exists.';
  const types = ['Store', 'Differences'];
  return [{ statement, setting: 'deletedKept', maxUs: deletedKeptUs, types }];
}

/**
 * Recovery takes a failover, the replicas' catch-up, and the time for clients to find the right
 * server.
 */
function recovery(config: StoreConfig, context: RecoveryContext): readonly Wait[] {
  return [
    ...getReplicaWaits(config, context),
    wait('operationTimeout', config.operationTimeoutUs),
    wait('attemptTimeout', config.attemptTimeoutUs, context.servers),
    wait('retryBackoff', config.retryBackoffUs, context.servers),
  ];
}

function getReplicaWaits(config: StoreConfig, context: RecoveryContext): readonly Wait[] {
  const { heartbeatUs } = config;
  const [, failoverAfterUs] = config.failoverAfterUs;
  switch (config.writes) {
    case 'primary':
      return [
        // Two replicas may campaign at once and then each wait up to twice as long. Catch-up
        // requests may also need a retry.
        wait('failoverAfter', failoverAfterUs, config.failover === 'automatic' ? 9 : 1),
        wait('oldPrimaryServes', config.oldPrimaryServesUs),
        wait('heartbeat', heartbeatUs, 2),
        wait('applyDelay', config.applyDelayUs, 2),
      ];
    case 'quorum':
      return [
        // Each anti-entropy round picks one random server.
        wait('antiEntropy', config.antiEntropyUs, 4 * context.servers),
        wait('retryHints', config.retryHintsUs),
      ];
    case 'regions':
      return [wait('heartbeat', heartbeatUs, config.spread === 'log' ? 2 : 4 * context.servers)];
    case 'chain':
      // Failed servers are removed one at a time, and each must rejoin.
      return [
        wait('failoverAfter', failoverAfterUs, context.servers),
        wait('heartbeat', heartbeatUs, 4 * context.servers),
      ];
  }
}
