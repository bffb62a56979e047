import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';

import { HostThread } from '../../../threads/index.ts';
import { NotInstalledError } from '../../server.ts';
import { CallRecorder } from '../../steps/call-recorder.ts';
import { ServerEngine } from '../../steps/server-engine.ts';
import { runPhase, workerUrl } from '../../../../util/index.ts';
import type { PostgresStart } from './thread.ts';

const DEBIAN = '/usr/lib/postgresql';

/**
 * Returns the directory of PostgreSQL's binaries: the specified one, or else Debian's newest, or
 * else one on the PATH.
 * @throws NotInstalledError with the command that installs PostgreSQL.
 */
export function findPrograms(directory: string | true): string {
  if (process.platform === 'win32')
    throw new NotInstalledError(
      'splitbrain cannot control an installed PostgreSQL on Windows. Run it in WSL, or use postgres() without `server` and `replicas`.',
    );
  const newest = existsSync(DEBIAN)
    ? readdirSync(DEBIAN).sort((a, b) => Number(b) - Number(a))
    : [];
  const folders =
    directory === true
      ? [
          ...newest.map((version) => join(DEBIAN, version, 'bin')),
          ...(process.env['PATH'] ?? '').split(delimiter),
        ]
      : [directory];
  const found = folders.find((folder) =>
    ['initdb', 'postgres'].every((name) => existsSync(join(folder, name))),
  );
  if (found !== undefined) return found;
  const where = directory === true ? '' : ` in ${directory}`;
  throw new NotInstalledError(
    `postgres({ server }) could not find the initdb and postgres binaries${where}. Install them with: sudo apt-get install postgresql`,
  );
}

export function hasPostgres(): boolean {
  try {
    findPrograms(true);
    return true;
  } catch (error) {
    if (error instanceof NotInstalledError) return false;
    throw error;
  }
}

export function startServer(programs: string, schema: string, dateMs: number): ServerEngine {
  const thread = new HostThread(workerUrl('postgres'));
  const start: PostgresStart = { call: 'start', programs, schema, dateMs };
  return new ServerEngine(
    new CallRecorder(thread),
    runPhase('initializing PostgreSQL', () => thread.call<string>(start)),
  );
}
