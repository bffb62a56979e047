// The only way from a higher layer into a built-in protocol. The package loads each module below
// when a function first returns it: `tools/build/lazy-modules.mjs` rewrites every `=> module`.

import * as redis from '../redis/index.ts';
import * as multiPaxos from './consensus/multi-paxos/index.ts';
import * as raft from './consensus/raft/index.ts';
import * as locks from './locks/common/index.ts';
import * as etcd from './locks/etcd/index.ts';
import * as redlock from './locks/redlock/index.ts';
import * as zookeeper from './locks/zookeeper/index.ts';
import * as notification from './messaging/notification/index.ts';
import * as messaging from './messaging/queue/index.ts';
import * as replication from './replication/index.ts';
import * as tiers from './tiers/index.ts';
import * as paxosCommit from './transactions/paxos-commit/index.ts';
import * as percolator from './transactions/percolator/index.ts';
import * as saga from './transactions/saga/index.ts';
import * as tcc from './transactions/tcc/index.ts';
import * as threePhase from './transactions/three-phase/index.ts';
import * as commit from './transactions/two-phase/index.ts';
import type { ProtocolDefinition } from './kit/protocol.ts';

/** Loads each built-in protocol, by the name that a scenario uses. */
export const PROTOCOL_LOADERS: Readonly<Record<string, () => ProtocolDefinition>> = {
  raft: () => raft.raft,
  'multi-paxos': () => multiPaxos.multiPaxos,
  commit: () => commit.commit,
  'three-phase': () => threePhase.threePhase,
  'paxos-commit': () => paxosCommit.paxosCommit,
  percolator: () => percolator.percolator,
  tcc: () => tcc.tcc,
  saga: () => saga.saga,
  messaging: () => messaging.messaging,
  notification: () => notification.notification,
  redlock: () => redlock.redlock,
  zookeeper: () => zookeeper.zookeeper,
  etcd: () => etcd.etcd,
  tiers: () => tiers.tiers,
  replication: () => replication.replication,
};

export const loadCommit = (): typeof commit => commit;
export const loadLocks = (): typeof locks => locks;
export const loadMessaging = (): typeof messaging => messaging;
export const loadNotification = (): typeof notification => notification;
export const loadTiers = (): typeof tiers => tiers;
export const loadRedisStore = (): typeof redis => redis;

export function loadAllProtocols(): void {
  for (const load of Object.values(PROTOCOL_LOADERS)) load();
}
