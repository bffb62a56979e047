import { lockMisfit } from '../../kit/operation-values.ts';
import {
  lockFigureTable,
  lockFigures,
  lockMonitoring,
  resourceMessageTypes,
} from '../common/index.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { raft } from '../../consensus/raft/index.ts';
import { bugs, classesFor } from './bugs.ts';
import { ZookeeperClient } from './client/client.ts';
import { configTable, type ZookeeperConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { zkMessageTypes } from './messages.ts';
import { ZookeeperMonitor } from './monitor.ts';
import { parseConfig } from './parse-config.ts';
import { unfit, unfitKey } from './unfit.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Lock recipes on a ZooKeeper-style ensemble; the last server of the topology is the protected resource. */
export const zookeeper: ProtocolDefinition<ZookeeperConfig, ZookeeperMonitor> = {
  name: 'zookeeper',
  product: {
    says: 'a ZooKeeper ensemble with sessions, nodes and watches, and the lock recipes of Apache Curator on it',
    lacks:
      'ZAB itself: transactions are ordered by Raft, with a blank entry for each new leader; access lists, containers, nodes with a time to live, observers, changes of membership',
  },
  parseConfig,
  clientConfigKeys: ['holds'],
  unfit,
  unfitKey,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new ZookeeperMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  figures: ({ judge }) => lockFigures(judge),
  figureTable: lockFigureTable,
  ...lockMonitoring,
  unfinished: (monitor) => monitor.unfinished(),
  onNodeChange: (monitor, node, change) => {
    if (change === 'crash') monitor.crashed(node);
  },
  createServer: ({ env, config, servers, monitor, bug }) => {
    const { server, resource } = classesFor(bug);
    return env.id === servers.at(-1)
      ? new resource(env, config.resourceChecks, monitor?.judge ?? null)
      : new server(env, config, servers, monitor);
  },
  createClient: (context) => new ZookeeperClient(context, classesFor(context.bug ?? null)),
  view,
  lane,
  invariants,
  bugs,
  model: 'counter',
  operations: ['increment', 'read'],
  unfitValue: lockMisfit,
  messageTypes: [...zkMessageTypes, ...resourceMessageTypes, ...raft.messageTypes],
  marks: [
    'acquired',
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
  configKeys: meaningsOf(configTable),
  configTable,
  campaign: {
    variants: [],
    focuses: [],
    // A session is made by a round trip to a server and another one among servers, before the next server is tried; a node
    // as well, and the list is asked for, before a contender gives up.
    answersWithinUs: ({ sessionTimeoutUs, acquireTimeoutUs }: ZookeeperConfig, servers) =>
      Math.min(sessionTimeoutUs / (servers - 1) / 2, acquireTimeoutUs / 3),
    stallUs: ({ sessionTimeoutUs, tickUs }: ZookeeperConfig) => sessionTimeoutUs + tickUs,
  },
  monitorMemory: { ignored: ['#config', 'underWay', '#underWay'] },
};

/** The server itself, for whoever puts it behind another door. */
export { ZookeeperServer } from './server/server.ts';
export type { ZookeeperConfig } from './config.ts';
export type { Closed, WatchEvent, ZkMessage, ZkReply } from './messages.ts';
export type { Operation, OperationResult, Stat, Txn } from './server/txn.ts';
