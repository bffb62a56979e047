// Overview: Multi-tier services under load. A scenario describes which tier calls which, and
// node.ts turns each server into a service, a cache, a queue or a database. Services (service.ts,
// caller.ts, cache-aside.ts) apply the building blocks of `src/resilience`, such as retries,
// circuit breakers and rate limits. The monitor accounts for every request and collects the load
// metrics.

import type { Consistency } from '../../checker/index.ts';
import { BREAKER_PRESETS, EJECTION_PRESETS, type EjectionOptions } from '../../resilience/index.ts';
import { defineProtocol } from '../kit/define-protocol.ts';
import { validateStoreValue } from '../kit/operation-values.ts';
import type { ProtocolDefinition, RecoveryContext, Wait } from '../kit/protocol.ts';
import { countFinalReads, wait } from '../kit/waits.ts';
import { bugs, CORRECT } from './bugs.ts';
import { expandCaches } from './cache-config.ts';
import { TiersClient } from './client.ts';
import {
  configTable,
  resolveConfig,
  listServers,
  type TiersConfig,
  getAllServers,
  getInitialServers,
  getTier,
} from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { METRICS, TiersMonitor } from './monitor.ts';
import { createServer, createTarget } from './node.ts';
import { readLane } from './lane.ts';
import { smallRuns, smallRunVariants } from './small-runs.ts';
import { findRole } from './tier-roles.ts';
import { markTexts } from './mark-texts.ts';

/** @public Higher layers reach this through the loader in catalogue.ts. */
export { configTable, findRole, getAllServers, getInitialServers, getTier };

/** Services, caches, queues and databases that call each other under load. */
export const tiers: ProtocolDefinition<TiersConfig, TiersMonitor> = defineProtocol({
  name: 'tiers',
  config: {
    options: configTable,
    expand: expandCaches,
    resolve: resolveConfig,
    serverKeys: { tiers: listServers },
  },
  monitor: {
    create: ({ nameOf, report, nowUs }) => new TiersMonitor(report, nameOf, nowUs),
    onNodeChange: (monitor, node, change) => {
      if (change === 'crash') monitor.crashed(node);
    },
  },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context) => {
      const { env, config, servers } = context;
      const first = Object.keys(config.tiers)[0] ?? env.nameOf(servers[0]!);
      return new TiersClient(context, createTarget(env, config, first));
    },
    messageTypes,
    marks: [
      'breaker-open',
      'breaker-closed',
      'level',
      'alarm',
      'tier-down',
      'tier-up',
      'threads-full',
      'hit-rate-drop',
    ],
  },
  workload: {
    operations: ['read', 'write'],
    maxConcurrency: Infinity,
    validateValue: validateStoreValue,
    createFinalWrite: ({ generate }) => generate(['write']),
  },
  checks: {
    model: 'kv',
    defaultLevel: 'linearizable',
    consistency: getConsistency,
    listRisks: (config) =>
      getConsistency(config).includes('linearizable')
        ? []
        : [
            {
              settings: ['tiers'],
              reason: 'a queue or a replica shows a write only later (consumers, replicas)',
              properties: ['linearizable', 'sequential'],
            },
          ],
    invariants,
  },
  liveness: {
    recovery,
    listPending: (monitor) => monitor.unfinished(),
    countBacklog: (monitor) => monitor.countBacklog(),
  },
  metrics: {
    definitions: METRICS,
    measure: (monitor) => monitor.measure(),
    series: (monitor) => monitor.series(),
  },
  bugs: { planted: bugs },
  report: {
    product: {
      description: 'services, caches, queues and databases with limited capacity',
      lacks:
        'connections and their setup cost (a request and its response are one message each); entry sizes (a cache counts entries); database locks and buffer pools (a database has slots, and a table a fixed cost per page); failover to a replica; balancers that probe server load; consumer rebalancing and multiple brokers',
    },
    createLaneReader: () => readLane,
    markTexts,
  },
  search: { campaign: { smallRuns, smallRunVariants, variants: [], focuses: [] } },
});

/**
 * After the faults end, open circuit breakers and ejected servers take time to return to service.
 */
function recovery({ timeoutUs, tiers }: TiersConfig, context: RecoveryContext): readonly Wait[] {
  const calls = Object.entries(tiers).flatMap(([tier, { asks }]) =>
    Object.entries(asks).map(([callee, call]) => ({ name: `${tier} calls ${callee}`, call })),
  );
  return [
    ...calls.flatMap(({ name, call: { breaker, ejection } }) => [
      ...(breaker === 'none' ? [] : [wait(`${name}: breaker`, BREAKER_PRESETS[breaker].openUs)]),
      ...(ejection === 'none'
        ? []
        : [wait(`${name}: ejection`, getFirstEjectionUs(EJECTION_PRESETS[ejection]))]),
    ]),
    wait('timeout', timeoutUs, 1 + countFinalReads(context)),
  ];
}

const getFirstEjectionUs = ({ baseUs, intervalUs = 0 }: EjectionOptions): number =>
  baseUs + intervalUs;

function getConsistency({ tiers }: TiersConfig): Consistency[] {
  const all = Object.values(tiers);
  if (all.some(({ consumers }) => consumers > 0)) return [];
  return [all.some(({ replicas }) => replicas !== null) ? 'quiescent-convergence' : 'linearizable'];
}
