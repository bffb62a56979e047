import { lockMisfit } from '../../kit/operation-values.ts';
import {
  lockFigureTable,
  lockFigures,
  lockMonitoring,
  ResourceNode,
  resourceMessageTypes,
  unfitSlash,
} from '../common/index.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import { figuresOf, figureTable, type FigureRows } from '../../kit/figures.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { raft } from '../../consensus/raft/index.ts';
import { bugs, classesFor } from './bugs.ts';
import { EtcdClient } from './client.ts';
import { configTable, type EtcdConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { etcdMessageTypes } from './messages.ts';
import { EtcdMonitor } from './monitor.ts';
import { parseConfig } from './parse-config.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

const FIGURES = {
  'handover-max': ['us', 'the longest wait for a lock whose holder had ended'],
} as const satisfies FigureRows;

/** etcd's lease lock on an etcd-style cluster; the last server of the topology is the protected resource. */
export const etcd: ProtocolDefinition<EtcdConfig, EtcdMonitor> = {
  name: 'etcd',
  product: {
    says: 'an etcd cluster with revisions and leases, and the lock of clientv3 on it',
    lacks:
      'logins, compaction, changes of membership, learners; the 5 s for which clientv3 waits before its first keepalive is answered',
  },
  parseConfig,
  clientConfigKeys: ['holds'],
  unfitKey: unfitSlash,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new EtcdMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  figures: (monitor) => [
    ...lockFigures(monitor.judge),
    ...figuresOf(FIGURES, { 'handover-max': monitor.handoverUs() }),
  ],
  figureTable: [...lockFigureTable, ...figureTable(FIGURES)],
  ...lockMonitoring,
  onNodeChange: (monitor, node, change) => {
    if (change === 'crash') monitor.crashed(node);
  },
  createServer: ({ env, config, servers, monitor, bug }) =>
    env.id === servers.at(-1)
      ? new ResourceNode(env, config.resourceChecks, monitor?.judge ?? null)
      : new (classesFor(bug).server)(env, config, servers, monitor),
  createClient: (context) => new EtcdClient(context, classesFor(context.bug ?? null).lock),
  view,
  lane,
  invariants,
  bugs,
  model: 'counter',
  operations: ['increment', 'read'],
  unfitValue: lockMisfit,
  messageTypes: [...etcdMessageTypes, ...resourceMessageTypes, ...raft.messageTypes],
  marks: ['acquired', 'writing', 'released', 'lost', 'leased', 'leaseLost', ...raft.marks],
  configKeys: meaningsOf(configTable),
  configTable,
  campaign: {
    variants: [],
    focuses: [],
    stallUs: ({ ttlUs, expiryCheckUs, lockDelayUs, requestTimeoutUs }: EtcdConfig) =>
      Math.max(ttlUs + expiryCheckUs + lockDelayUs, requestTimeoutUs),
    // Of its six ways and two syncs a change needs three times there and back: to the server, to the leader, to the quorum.
    answersWithinUs: ({ requestTimeoutUs }: EtcdConfig) => Math.floor(requestTimeoutUs / 3),
  },
  monitorMemory: { ignored: ['#config'] },
};

/** The server itself, for whoever puts it behind another door. */
export { EtcdServer } from './server.ts';
export type { Caller } from './server.ts';
export type { EtcdConfig } from './config.ts';
export type { EtcdMessage, EtcdReply } from './messages.ts';
export type { Change, FieldCompare, KeyEvent, KeyValue, Operation, Outcome } from './store.ts';
