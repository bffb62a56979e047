// The settings that a reader can switch on the page.

import type { ScenarioDocument } from '../../search/index.ts';

type Value = string | number | boolean;

interface Switches {
  /** The values of each key of `config:`. The first is its default. */
  readonly config: Readonly<Record<string, readonly Value[]>>;
  readonly serverCounts?: readonly number[];
  /** Whether the last server is the protected resource, which is not counted. */
  readonly hasResource?: boolean;
}

const LOCK_SERVERS = { serverCounts: [3, 5, 7], hasResource: true };

export const SWITCHES: Readonly<Record<string, Switches>> = {
  raft: {
    config: {
      reads: ['readIndex', 'lease', 'log', 'leaderLocal', 'anyLocal'],
      preVote: [false, true],
      checkQuorum: [false, true],
    },
    serverCounts: [3, 4, 5, 7],
  },
  'multi-paxos': { config: { reads: ['quorum', 'log', 'leaderLocal'] }, serverCounts: [3, 5, 7] },
  redlock: {
    config: {
      fence: ['none', 'single-node-incr', 'quorum-max-writeback'],
      check: ['before-write', 'none'],
      ttl: ['10s', '2s', '30s'],
    },
    ...LOCK_SERVERS,
  },
  zookeeper: {
    config: {
      fence: ['none', 'czxid'],
      watch: ['predecessor', 'all'],
      onSuspended: ['keep', 'assume-lost', 'deadline'],
    },
    ...LOCK_SERVERS,
  },
  etcd: { config: { fence: ['none', 'revision'] }, ...LOCK_SERVERS },
  commit: {
    config: {
      presume: ['abort', 'nothing', 'commit'],
      termination: ['inquire', 'wait', 'cooperative'],
    },
    serverCounts: [3, 4, 5],
  },
  tcc: { config: { tryTimeout: ['200ms', '50ms', '2s'] }, serverCounts: [3, 4, 5] },
  messaging: { config: { mode: ['half', 'outbox'] } },
  replication: {
    config: {
      acknowledge: [1, 'majority', 'all'],
      reads: ['primary', 'pinned', 'random', 'session'],
    },
  },
};

export interface Setting {
  readonly name: string;
  readonly current: string;
  /** The changed scenario for each value. */
  readonly choices: ReadonlyMap<string, ScenarioDocument>;
}

export function listDefaults(protocol: string): Record<string, Value | undefined> {
  const settings = Object.entries(SWITCHES[protocol]?.config ?? {});
  return Object.fromEntries(settings.map(([name, [standard]]) => [name, standard]));
}

export function listSettings(document: ScenarioDocument, servers: readonly string[]): Setting[] {
  const {
    config,
    serverCounts = [],
    hasResource = false,
  } = SWITCHES[document.protocol] ?? { config: {} };
  const counted = hasResource ? servers.slice(0, -1) : servers;
  const resize = (count: number): ScenarioDocument => {
    const prefix = /^(\D+)\d+$/.exec(servers[0]!)?.[1] ?? 'n';
    const added = Array.from({ length: count + 1 }, (_, index) => `${prefix}${index + 1}`).filter(
      (name) => !servers.includes(name),
    );
    const names = [...[...counted, ...added].slice(0, count), ...servers.slice(counted.length)];
    return { ...document, topology: { ...document.topology, servers: names } };
  };
  return [
    ...Object.entries(config).map(([name, values]) => ({
      name,
      current: String((document.config?.[name] as Value | undefined) ?? values[0]),
      choices: new Map(
        values.map((value) => [
          String(value),
          { ...document, config: { ...document.config, [name]: value } },
        ]),
      ),
    })),
    {
      name: 'servers',
      current: String(counted.length),
      choices: new Map(serverCounts.map((count) => [String(count), resize(count)])),
    },
  ];
}
