import type { SimulatedTcp } from '../../../sim/tcp/simulated-tcp.ts';
import type { Server } from '../server.ts';
import { Engines } from '../steps/engines.ts';
import { textOf } from '../steps/schema.ts';
import { MysqlServer } from './mysql-server.ts';
import { findPrograms, startServer } from './steps/start.ts';

/** The options of `mysql()`. */
export interface MysqlOptions {
  /** What the database has when a run begins: SQL, or a file of it (a path that ends with `.sql`, or a URL). */
  readonly schema?: string | URL;
  /** The name of the database that the schema is for. Default: `test`. */
  readonly database?: string;
  /** Default: 3306. */
  readonly port?: number;
}

const engines = new Engines<SimulatedTcp>();

/** The MariaDB server that is installed, for the services of a simulation, at `mysql://<node>:3306/test`. */
export function mysql({ schema = '', database = 'test', port = 3306 }: MysqlOptions = {}): Server {
  const programs = findPrograms();
  const sql = textOf(schema);
  const start = () => startServer(programs, database, sql);
  return ({ tcp }, env) =>
    new MysqlServer(tcp, env, port, engines.of(tcp, env, `${database}\n${sql}`, start));
}
