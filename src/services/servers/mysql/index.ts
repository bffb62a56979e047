import { KEEP_ALIVE_DEFAULTS, type SimulatedTcp } from '../../../sim/index.ts';
import { registerEndpoint } from '../endpoints.ts';
import type { Server } from '../server.ts';
import { EnginePool } from '../steps/engine-pool.ts';
import { rejectSchemaAccess } from '../steps/host-access.ts';
import { noteHostValue } from '../steps/host-values.ts';
import { readSchema } from '../steps/schema.ts';
import { MysqlServer } from './mysql-server.ts';
import { findPrograms, startServer } from './steps/start.ts';

/** The options of `mysql()`. */
export interface MysqlOptions {
  /**
   * Initial contents of the database in each run: SQL text, a path that ends in `.sql`, or a file
   * URL.
   */
  readonly schema?: string | URL;
  /** Name of the database in which the schema is created. Defaults to `test`. */
  readonly database?: string;
  /** Port to listen on. Defaults to 3306. */
  readonly port?: number;
}

const engines = new EnginePool<SimulatedTcp>();

/**
 * Connects the simulation to the locally installed MariaDB server, reachable at
 * `mysql://<node>:3306/test`.
 */
export function mysql({ schema = '', database = 'test', port = 3306 }: MysqlOptions = {}): Server {
  const programs = findPrograms();
  const sql = readSchema(schema);
  const start = (dateMs: number) => startServer(programs, database, sql, dateMs);
  return rejectSchemaAccess(({ tcp }, env) => {
    noteHostValue(tcp.machineOf(env.id).host, 'mysql', sql);
    registerEndpoint(env, { kind: 'mysql', keepAlive: KEEP_ALIVE_DEFAULTS, port, database });
    return new MysqlServer(tcp, env, port, engines.acquire(tcp, env, database, sql, start));
  });
}
