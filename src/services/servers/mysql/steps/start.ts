import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

import { HostThread } from '../../../threads/host-thread.ts';
import { NotInstalledError } from '../../server.ts';
import { ServerEngine } from '../../steps/server-engine.ts';
import { workerUrl } from '../../../../util/package-paths.ts';
import type { MysqlStart } from './thread.ts';

/** Debian has the server where only root looks for programs. */
const BESIDE_PATH = ['/usr/sbin', '/usr/local/sbin'];
/** As `innodb_lock_wait_timeout` is by default. */
const LONGEST_WAIT_US = 50_000_000;

export interface MariadbPrograms {
  readonly install: string;
  readonly server: string;
}

/** @throws Error that names the command which installs them. */
export function findPrograms(): MariadbPrograms {
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), ...BESIDE_PATH];
  const [install, server] = ['mariadb-install-db', 'mariadbd'].map((name) =>
    folders.map((folder) => join(folder, name)).find((path) => existsSync(path)),
  );
  if (install === undefined || server === undefined)
    throw new NotInstalledError(
      'mysql() found no MariaDB server: sudo apt-get install mariadb-server',
    );
  return { install, server };
}

export function startServer(
  programs: MariadbPrograms,
  database: string,
  schema: string,
): ServerEngine {
  const thread = new HostThread(workerUrl('mysql'));
  const start: MysqlStart = { call: 'start', programs, database, schema };
  return new ServerEngine(thread, thread.call<string>(start), LONGEST_WAIT_US);
}
