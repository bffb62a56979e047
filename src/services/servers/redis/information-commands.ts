import { OK, error, notModelled } from '../../../redis/index.ts';
import type { RedisServer } from './redis-server.ts';
import { describeReplication, describeRole } from './replication-status.ts';
import type { TypedReply } from './resp-writer.ts';
import { VERSION, type ServerCommand } from './server-command.ts';
import type { InfoSections } from './server-mode.ts';

/** Commands that report on the server or affect all its databases. */
export const informationCommands: Readonly<Record<string, ServerCommand>> = {
  INFO: { arity: [0, Infinity], run: (server, _, sections) => ({ text: info(server, sections) }) },
  CONFIG: { arity: [1, Infinity], run: (server, _, args) => config(server, args) },
  MODULE: {
    arity: [1, Infinity],
    run: (_server, _session, [sub]) =>
      sub!.toUpperCase() === 'LIST' ? [] : notModelled(`MODULE ${sub!.toUpperCase()}`),
  },
  ROLE: { arity: [0, 0], run: describeRole },
  LASTSAVE: {
    arity: [0, 0],
    run: (server) => Math.floor(server.startedMs / 1_000),
  },
  FLUSHALL: { arity: [0, 1], run: (server, session, args) => server.flushAll(session, args) },
};

function config(server: RedisServer, [sub, ...args]: readonly string[]): TypedReply {
  const subcommand = sub!.toUpperCase();
  switch (subcommand) {
    case 'GET':
      return server.parameters.list(args, getReplicationParameters(server));
    case 'SET':
      return server.parameters.set(args);
    case 'RESETSTAT':
      server.processed = 0;
      return OK;
    case 'REWRITE':
    case 'HELP':
      return notModelled(`CONFIG ${subcommand}`);
    default:
      return error(`ERR unknown subcommand '${sub!.slice(0, 128)}'. Try CONFIG HELP.`);
  }
}

function getReplicationParameters({
  replication,
  settings,
  tcp,
}: RedisServer): Record<string, string> {
  const primary = replication?.primary ?? null;
  return {
    'min-replicas-max-lag': String(replication?.settings.minReplicasMaxLagS ?? 10),
    'min-replicas-to-write': String(replication?.settings.minReplicasToWrite ?? 0),
    replicaof: primary === null ? '' : `${tcp.addressOf(primary)} ${settings.port}`,
  };
}

function info(server: RedisServer, requested: readonly string[]): string {
  const upS = Math.floor((server.env.monotonicUs() - server.startedUs) / 1_000_000);
  const { parameters } = server;
  const { loadingEtaS } = server.availability;
  const counts = Array.from({ length: 16 }, (_, database) => {
    const entries = server.store(database).entries();
    const expiring = entries.filter(([, { deadlineMs }]) => deadlineMs !== null);
    return [
      `db${database}`,
      `keys=${entries.length},expires=${expiring.length},avg_ttl=0`,
    ] as const;
  });
  const sections: InfoSections = {
    Server: {
      redis_version: VERSION,
      redis_mode: server.mode.name,
      os: 'Linux',
      process_id: 1,
      tcp_port: server.settings.port,
      uptime_in_seconds: upS,
      uptime_in_days: Math.floor(upS / 86_400),
      hz: 10,
    },
    Clients: {
      connected_clients: server.sessions.size,
      maxclients: parameters.get('maxclients'),
      blocked_clients: server.waiting.count,
    },
    Memory: { maxmemory: 0, maxmemory_policy: parameters.get('maxmemory-policy') },
    Persistence: {
      loading: Number(loadingEtaS !== null),
      ...(loadingEtaS === null ? {} : { loading_eta_seconds: loadingEtaS }),
      rdb_changes_since_last_save: server.persistence.changes,
      rdb_last_bgsave_status: 'ok',
      aof_enabled: Number(parameters.isOn('appendonly')),
      aof_last_write_status: server.persistence.writeError === null ? 'ok' : 'err',
    },
    Stats: { total_commands_processed: server.processed },
    Replication: describeReplication(server),
    Cluster: { cluster_enabled: Number(server.mode.name === 'cluster') },
    Keyspace: Object.fromEntries(counts.filter(([, text]) => !text.startsWith('keys=0,'))),
  };
  const names = requested.map((name) => name.toLowerCase());
  const isAll =
    names.length === 0 || names.some((name) => ['all', 'default', 'everything'].includes(name));
  return Object.entries(server.mode.editInfo?.(sections) ?? sections)
    .filter(([name]) => isAll || names.includes(name.toLowerCase()))
    .map(([name, lines]) => {
      const text = Object.entries(lines).map(([key, value]) => `${key}:${value}\r\n`);
      return `# ${name}\r\n${text.join('')}`;
    })
    .join('\r\n');
}
