import { defineProtocol } from '../kit/define-protocol.ts';
import { figureTable } from '../kit/figures.ts';
import { storeMisfit } from '../kit/operation-values.ts';
import type { ProtocolDefinition } from '../kit/protocol.ts';
import { bugs } from './bugs.ts';
import { TiersClient } from './client.ts';
import { configTable, parseConfig, serversIn, type TiersConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { figureRows, TiersMonitor } from './monitor.ts';
import { createServer, targetOf } from './node.ts';
import { recovery } from './recovery.ts';

/** Services, caches and databases that ask each other, and what keeps them alive under load. */
export const tiers: ProtocolDefinition<TiersConfig, TiersMonitor> = defineProtocol<
  TiersConfig,
  TiersMonitor
>({
  name: 'tiers',
  product: {
    says: 'services, caches, queues and databases that can do only so much',
    lacks:
      'connections, and what it costs to open one: a request is one message, and so is its answer; how much memory entries take: a cache counts them; locks and threads within a database: it has slots; balancers that ask servers how busy they are; consumers of a queue that come and go, and more than one broker',
  },
  parseConfig,
  serverConfigKeys: { tiers: serversIn },
  createMonitor: (_servers, _config, nameOf, report, nowUs) =>
    new TiersMonitor(report, nameOf, nowUs),
  // What a queue has answered is not in the data yet, and readers find it later.
  promises: ({ tiers }) =>
    Object.values(tiers).some(({ consumers }) => consumers > 0) ? [] : ['linearizable'],
  recovery,
  createServer,
  createClient: (context) => {
    const { env, config, servers } = context;
    const first = Object.keys(config.tiers)[0] ?? env.nameOf(servers[0]!);
    return new TiersClient(context, targetOf(env, config, first));
  },
  onNodeChange: (monitor, node, change) => {
    if (change === 'crash') monitor.crashed(node);
  },
  unfinished: (monitor) => monitor.unfinished(),
  figures: (monitor) => monitor.figures(),
  series: (monitor) => monitor.series(),
  figureTable: figureTable(figureRows),
  invariants,
  bugs,
  model: 'kv',
  operations: ['read', 'write'],
  unfitValue: storeMisfit,
  operationsAtATime: Infinity,
  messageTypes,
  marks: ['breaker-open', 'breaker-closed', 'level'],
  configTable,
});
