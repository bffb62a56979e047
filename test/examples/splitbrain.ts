import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '../..');

/** Runs the built CLI in the repository and returns its output with relative paths. */
export function splitbrain(...args: readonly string[]): string {
  const { stdout } = spawnSync(process.execPath, [join(ROOT, 'bin/splitbrain.js'), ...args], {
    cwd: ROOT,
    encoding: 'utf8',
    env: { ...process.env, NO_COLOR: '1' },
  });
  return stdout.replaceAll(`${ROOT}/`, '');
}
