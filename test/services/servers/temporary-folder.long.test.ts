import { spawn } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, onTestFinished, test } from 'vitest';

const root = join(import.meta.dirname, '../../..');
const POLL = { timeout: 60_000, interval: 20 };

/** Starts a run with one query, in a process group and a temporary folder of its own. */
function startRun(server: string, query: string) {
  const folder = mkdtempSync(join(tmpdir(), 'sb-'));
  chmodSync(folder, 0o777);
  onTestFinished(() => {
    rmSync(folder, { recursive: true, force: true });
  });
  const file = join(folder, 'setup.sim.mjs');
  writeFileSync(
    file,
    `import { simulation } from 'splitbrain';
    import { mysql, postgres } from 'splitbrain/services';
    export default simulation({ name: 'setup', services: { db: ${server} }, clients: 1,
      client: ({ sql }) => sql('db', '${query}'), duration: '1s' });`,
  );
  const child = spawn(process.execPath, [join(root, 'bin/splitbrain.js'), 'run', file], {
    cwd: folder,
    env: { ...process.env, TMPDIR: folder },
    detached: true,
    stdio: 'ignore',
  });
  const list = () =>
    readdirSync(folder).filter((name) => /^splitbrain-(postgres|mysql)/.test(name));
  return { folder, child, list };
}

test('SIGINT stops a run that waits for an endless query', async () => {
  const endless = 'do $$ begin loop end loop; end $$';
  const { folder, child, list } = startRun('postgres({ server: true })', endless);
  const hasLogin = (name: string): boolean => {
    const clocks = join(folder, name, 'data/clocks');
    return existsSync(clocks) && readdirSync(clocks).length > 0;
  };
  await expect.poll(() => list().some(hasLogin), POLL).toBe(true);
  child.kill('SIGINT');
  await expect.poll(() => child.exitCode, POLL).toBe(130);
  await expect.poll(list, POLL).toEqual([]);
});
