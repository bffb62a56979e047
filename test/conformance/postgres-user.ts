import { spawnSync } from 'node:child_process';

export interface User {
  readonly uid: number;
  readonly gid: number;
}

/**
 * Returns the user to run PostgreSQL as, because it does not run as root. Returns null if this
 * process is not root.
 */
export function postgresUser(): User | null {
  return process.getuid?.() === 0 ? { uid: idOf('-u'), gid: idOf('-g') } : null;
}

function idOf(flag: '-u' | '-g'): number {
  const { status, stdout } = spawnSync('id', [flag, 'postgres'], { encoding: 'utf8' });
  if (status !== 0)
    throw new Error(
      'PostgreSQL does not run with privileges, and there is no user postgres to run it as.',
    );
  return Number(stdout);
}
