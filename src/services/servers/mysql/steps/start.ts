import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

import { HostThread } from '../../../threads/index.ts';
import { NotInstalledError } from '../../server.ts';
import { CallRecorder } from '../../steps/call-recorder.ts';
import { ServerEngine } from '../../steps/server-engine.ts';
import { runPhase, workerUrl } from '../../../../util/index.ts';
import type { MysqlStart } from './thread.ts';

/** Debian installs the server in directories that are only on root's PATH. */
const EXTRA_PATHS = ['/usr/sbin', '/usr/local/sbin'];

export interface MariadbPrograms {
  readonly install: string;
  readonly server: string;
}

/** @throws NotInstalledError with the command that installs MariaDB. */
export function findPrograms(): MariadbPrograms {
  if (process.platform === 'win32')
    throw new NotInstalledError(
      'mysql() needs MariaDB, which splitbrain cannot control on Windows. Run splitbrain in WSL.',
    );
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), ...EXTRA_PATHS];
  const [install, server] = ['mariadb-install-db', 'mariadbd'].map((name) =>
    folders.map((folder) => join(folder, name)).find((path) => existsSync(path)),
  );
  if (install === undefined || server === undefined)
    throw new NotInstalledError(
      'mysql() needs MariaDB, which is not installed. Install it with: sudo apt-get install mariadb-server',
    );
  return { install, server };
}

export function startServer(
  programs: MariadbPrograms,
  database: string,
  schema: string,
  dateMs: number,
): ServerEngine {
  const thread = new HostThread(workerUrl('mysql'));
  const start: MysqlStart = { call: 'start', programs, database, schema, dateMs };
  return new ServerEngine(
    new CallRecorder(thread),
    runPhase('initializing MySQL', () => thread.call<string>(start)),
  );
}
