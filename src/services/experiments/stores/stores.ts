// The part of `stored-data.ts` that is loaded with the service runtime.

import type { ServerSocket } from '../../queries/index.ts';
import { findEndpoint, type DatabaseEndpoint } from '../../servers/index.ts';
import { Primaries, type Simulation } from '../../../sim/index.ts';
import { readMongodb } from './mongodb.ts';
import { advanceMysqlSequences, readMysql } from './mysql.ts';
import { advancePostgresSequences, readPostgres } from './postgres.ts';
import { readRedis } from './redis.ts';
import { visitServers, type DatabaseServer } from './server-visits.ts';
import { visitSqlite, type OpenFile } from './sqlite.ts';
import {
  applyChange,
  MAX_ROWS,
  toJsonRow,
  type Change,
  type Row,
  type StoredData,
  type Table,
} from './table.ts';

type Reader = (socket: ServerSocket, endpoint: DatabaseEndpoint) => AsyncIterable<Table>;

const READERS: Readonly<Record<DatabaseEndpoint['kind'], Reader>> = {
  postgres: readPostgres,
  mysql: readMysql,
  mongodb: readMongodb,
  redis: readRedis,
};

export function readData(simulation: Simulation, openSqlite: OpenFile): StoredData {
  const servers = listServers(simulation);
  const tables = new Map(servers.map((server) => [server, [] as Table[]]));
  visitServers(simulation, servers, async (socket, server) => {
    const { endpoint } = server;
    for await (const table of READERS[endpoint.kind](socket, endpoint))
      tables.get(server)!.push(table);
  });
  const data: Record<string, Row[]> = {};
  // The shards of a cluster share a place.
  for (const [{ name }, found] of tables)
    for (const { suffix, rows } of found)
      data[name + suffix] = [...(data[name + suffix] ?? []), ...rows.map(toJsonRow)].slice(
        0,
        MAX_ROWS,
      );
  visitSqlite(simulation, openSqlite, (place, { rows }) => {
    data[place] = rows.map(toJsonRow);
  });
  return data;
}

export function writeNumber(simulation: Simulation, openSqlite: OpenFile, change: Change): boolean {
  const servers = listServers(simulation).filter(({ name }) => change.place.startsWith(name));
  let isWritten = false;
  visitServers(simulation, servers, async (socket, { name, endpoint }) => {
    for await (const table of READERS[endpoint.kind](socket, endpoint)) {
      if (name + table.suffix !== change.place) continue;
      if ((await applyChange(table, change)) === true) isWritten = true;
      return;
    }
  });
  visitSqlite(simulation, openSqlite, (place, table) => {
    if (place === change.place) isWritten ||= applyChange(table, change) === true;
  });
  return isWritten;
}

export function advanceSequences(simulation: Simulation): void {
  const servers = listServers(simulation).filter(
    ({ endpoint: { kind } }) => kind === 'postgres' || kind === 'mysql',
  );
  visitServers(simulation, servers, (socket, { endpoint }) =>
    (endpoint.kind === 'mysql' ? advanceMysqlSequences : advancePostgresSequences)(
      socket,
      endpoint,
    ),
  );
}

/** Lists the running database servers. Of a replicated server, it lists only the primaries. */
function listServers(simulation: Simulation): DatabaseServer[] {
  const primaries = Primaries.of(simulation);
  return simulation.hosts.flatMap((host) => {
    const endpoint = findEndpoint(host);
    if (endpoint === undefined || !('port' in endpoint) || host.isDown) return [];
    const cluster = primaries.findCluster(host.name);
    if (cluster !== undefined && ![...primaries.list(cluster.name).values()].includes(host.id))
      return [];
    return [{ name: cluster?.name ?? host.name, node: host.id, endpoint }];
  });
}
