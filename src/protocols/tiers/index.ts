import { defineProtocol } from '../kit/define-protocol.ts';
import { storeMisfit } from '../kit/operation-values.ts';
import type { ProtocolDefinition } from '../kit/protocol.ts';
import { bugs, CORRECT } from './bugs.ts';
import { TiersClient } from './client.ts';
import { configTable, expandCaches, resolveConfig, serversIn, type TiersConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { METRICS, TiersMonitor } from './monitor.ts';
import { createServer, targetOf } from './node.ts';
import { recovery } from './recovery.ts';

/** Services, caches and databases that ask each other, and what keeps them alive under load. */
const definition = defineProtocol({
  name: 'tiers',
  config: {
    options: configTable,
    expand: expandCaches,
    resolve: resolveConfig,
    serverKeys: { tiers: serversIn },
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
      return new TiersClient(context, targetOf(env, config, first));
    },
    messageTypes,
    marks: ['breaker-open', 'breaker-closed', 'level'],
  },
  workload: { operations: ['read', 'write'], maxConcurrency: Infinity, validateValue: storeMisfit },
  checks: {
    model: 'kv',
    // What a queue has answered is not in the data yet, and readers find it later.
    consistency: ({ tiers }) =>
      Object.values(tiers).some(({ consumers }) => consumers > 0) ? [] : ['linearizable'],
    invariants,
  },
  liveness: { recovery, listPending: (monitor) => monitor.unfinished() },
  metrics: {
    definitions: METRICS,
    measure: (monitor) => monitor.measure(),
    series: (monitor) => monitor.series(),
  },
  bugs: { planted: bugs },
  report: {
    product: {
      says: 'services, caches, queues and databases that can do only so much',
      lacks:
        'connections, and what it costs to open one: a request is one message, and so is its answer; how much memory entries take: a cache counts them; locks and threads within a database: it has slots; balancers that ask servers how busy they are; consumers of a queue that come and go, and more than one broker',
    },
  },
});

export const tiers: ProtocolDefinition<TiersConfig, TiersMonitor> = {
  ...definition,
  // `list --protocols --json` prints this one description without its example.
  configKeys: { ...definition.configKeys, tiers: configTable.tiers.sentence },
};
