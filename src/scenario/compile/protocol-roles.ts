// The parts that the nodes of the built-in protocols play, so that a fault can select nodes by role.

import { loadMessaging, loadNotification, loadTiers } from '../../protocols/catalogue.ts';
import type { RaftConfig } from '../../protocols/consensus/raft/config.ts';
import type { MessagingConfig } from '../../protocols/messaging/queue/config.ts';
import type { NotificationConfig } from '../../protocols/messaging/notification/config.ts';
import type { StoreConfig } from '../../protocols/replication/config.ts';
import type { TiersConfig } from '../../protocols/tiers/config.ts';
import { getBaseName, type RunSubject, isFromSimulation } from '../model/subject.ts';

export interface ProtocolRoles {
  /** The servers that have each role for the whole run. */
  readonly fixed: Readonly<Record<string, readonly string[]>>;
  /** The roles that move between nodes, and are resolved when a fault starts. */
  readonly moving: readonly string[];
  /** The servers that `majority` and `minority` count. */
  readonly quorum: readonly string[];
  /**
   * The role that random faults hit where a profile says `leader`. It is null if no server is
   * special, so that they hit a random one.
   */
  readonly central: string | null;
}

type ListRoles = (config: never, servers: readonly string[]) => Partial<ProtocolRoles>;

const ROLES: Readonly<Record<string, ListRoles>> = {
  raft: ({ voters, reconfigure, reconfigureEveryUs }: Partial<RaftConfig>, servers) =>
    reconfigure?.length === 0 && reconfigureEveryUs === 0
      ? { quorum: servers.slice(0, voters) }
      : {},
  commit: ({ coordinators = 1 }: { coordinators?: number }, servers) =>
    listTransactionRoles(coordinators, servers),
  'three-phase': (_, servers) => listTransactionRoles(1, servers),
  tcc: (_, servers) => listTransactionRoles(1, servers),
  saga: (_, servers) => listTransactionRoles(1, servers),
  'paxos-commit': ({ faults = 1 }: { faults?: number }, servers) => ({
    ...listTransactionRoles(2 * faults + 1, servers),
    quorum: servers.slice(0, 2 * faults + 1),
    central: 'leader',
  }),
  percolator: (_, servers) => ({
    fixed: { oracle: servers.slice(0, 1), ...createRole('participant', servers.slice(1)) },
    moving: ['coordinator'],
    central: 'oracle',
  }),
  redlock: ({ failover }: { failover?: boolean }, servers) => ({
    ...listLockRoles(servers),
    central: null,
    ...(failover === true && { moving: ['holder', 'primary'], central: 'primary' }),
  }),
  zookeeper: (_, servers) => listLockRoles(servers),
  etcd: (_, servers) => listLockRoles(servers),
  messaging: listQueueRoles,
  notification: listNotifierRoles,
  replication: ({ writes }: Partial<StoreConfig>) =>
    writes === 'quorum' || writes === 'regions' ? { central: null } : {},
  tiers: listTierRoles,
};

/** The mark with which a client takes each moving role that belongs to clients. */
export const CLIENT_ROLE_MARKS: Readonly<Record<string, string>> = {
  holder: 'acquired',
  coordinator: 'prewritten',
};

/**
 * Lists the roles of a protocol. A node's name takes precedence over a role with the same name.
 * @param config Null if the `config` section is invalid. The roles then serve only to check names.
 */
export function listProtocolRoles(
  subject: RunSubject,
  config: unknown,
  servers: readonly string[],
): ProtocolRoles {
  const name = getBaseName(subject);
  // A simulation of the user's own nodes can have any name.
  const own =
    !isFromSimulation(subject) && Object.hasOwn(ROLES, name)
      ? ROLES[name]!((config ?? {}) as never, servers)
      : {};
  const { fixed = {}, central = subject.isLeaderless === true ? null : 'leader' } = own;
  const leader = central === null ? undefined : fixed[central];
  return {
    moving: subject.lockTimeline === undefined ? [] : ['holder'],
    quorum: servers,
    ...own,
    central,
    fixed: leader === undefined ? fixed : { ...fixed, leader },
  };
}

/** The singular selects the first of the servers, and the plural all of them. */
function createRole(singular: string, servers: readonly string[]): ProtocolRoles['fixed'] {
  return { [singular]: servers.slice(0, 1), [`${singular}s`]: servers };
}

function listTransactionRoles(
  coordinators: number,
  servers: readonly string[],
): Partial<ProtocolRoles> {
  return {
    fixed: {
      ...createRole('coordinator', servers.slice(0, coordinators)),
      ...createRole('participant', servers.slice(coordinators)),
    },
    central: 'coordinator',
  };
}

function listLockRoles(servers: readonly string[]): Partial<ProtocolRoles> {
  return { fixed: { resource: servers.slice(-1) }, quorum: servers.slice(0, -1) };
}

function listQueueRoles(
  config: MessagingConfig,
  servers: readonly string[],
): Partial<ProtocolRoles> {
  const { producers, broker, consumers } = loadMessaging().assignRoles(config, [...servers.keys()]);
  return {
    fixed: {
      ...createRole('producer', toNames(producers, servers)),
      broker: toNames([broker], servers),
      ...createRole('consumer', toNames(consumers, servers)),
    },
    central: 'broker',
  };
}

function listNotifierRoles(
  config: NotificationConfig,
  servers: readonly string[],
): Partial<ProtocolRoles> {
  const { source, notifiers, receivers } = loadNotification().assignRoles(config, [
    ...servers.keys(),
  ]);
  return {
    fixed: {
      source: toNames([source], servers),
      ...createRole('notifier', toNames(notifiers, servers)),
      ...createRole('receiver', toNames(receivers, servers)),
    },
    central: 'notifier',
  };
}

/** The name of a tier selects its servers, and `cache` and `database` those of any such tier. */
function listTierRoles(config: Partial<TiersConfig>): Partial<ProtocolRoles> {
  const tiers = Object.entries(config.tiers ?? {});
  const listServers = (names: readonly string[]): string[] => [
    ...new Set(names.flatMap((name) => loadTiers().getInitialServers(config as TiersConfig, name))),
  ];
  const caches = listServers(tiers.flatMap(([, { cache }]) => cache?.at ?? []));
  const called = tiers.flatMap(([, { asks }]) => Object.keys(asks));
  const databases = listServers(
    called.filter((name) => Object.keys(config.tiers?.[name]?.asks ?? {}).length === 0),
  );
  return {
    fixed: {
      ...(caches.length > 0 && { cache: caches }),
      ...(databases.length > 0 && { database: databases }),
      ...Object.fromEntries(tiers.map(([name]) => [name, listServers([name])])),
    },
    central: null,
  };
}

function toNames(ids: readonly number[], servers: readonly string[]): string[] {
  return ids.flatMap((id) => servers[id] ?? []);
}
