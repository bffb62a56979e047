import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { expect, it, onTestFinished } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');
const PROCESSES = 2;
const AT_ONCE = 2;
const run = promisify(execFile);

/** Runs the buggy and the fixed outbox example in a new process, and returns their trace hashes. */
async function hashes(): Promise<string> {
  const args = ['bin/splitbrain.js', 'run', 'examples/outbox.sim.js', '--json', '--no-files'];
  const { stdout } = await run(process.execPath, args, { cwd: ROOT });
  const { runs } = JSON.parse(stdout) as { runs: readonly { readonly hash: string }[] };
  expect(runs).toHaveLength(2);
  return runs.map(({ hash }) => hash).join();
}

it('services have the same trace hash in every process', async () => {
  const seen = new Set<string>();
  for (let started = 0; started < PROCESSES; started += AT_ONCE)
    for (const one of await Promise.all(Array.from({ length: AT_ONCE }, hashes))) seen.add(one);
  expect(seen.size).toBe(1);
});

it('a service that syncs its directory has the same trace hash in any checkout', async () => {
  const parent = mkdtempSync(join(tmpdir(), 'splitbrain-checkouts-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const seen = new Set<string>();
  for (const cwd of [join(parent, 'a/one'), join(parent, 'b/two')]) {
    mkdirSync(cwd, { recursive: true });
    writeFileSync(join(cwd, 'db.yaml'), 'name: db\nservices: { db: { entry: ./db.cjs } }\n');
    writeFileSync(
      join(cwd, 'db.cjs'),
      `const fs = require('fs');
      for (const path of ['.', '..']) fs.fsyncSync(fs.openSync(path, 'r'));
      setInterval(() => {}, 1e5);`,
    );
    const args = [join(ROOT, 'bin/splitbrain.js'), 'run', 'db.yaml', '--json', '--no-files'];
    const { stdout } = await run(process.execPath, args, { cwd });
    seen.add(JSON.parse(stdout).runs[0].hash);
  }
  expect(seen.size).toBe(1);
});

it('services have the same trace hash in both vitest pools', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-pools-'));
  const library = JSON.stringify(join(ROOT, 'dist/vitest.js'));
  const entry = JSON.stringify(join(ROOT, 'examples/orders/server.js'));
  const test = `
    import { appendFileSync } from 'node:fs';
    import { simTest } from ${library};
    const options = {
      services: { shop: { entry: ${entry}, replicas: 2 } },
      clients: 2,
      async client({ http, wait }) {
        for (let asked = 0; asked < 3; asked += 1) {
          await wait('100ms');
          await http.post('shop', '/orders', asked);
        }
      },
      seeds: 3,
      freshSeeds: 0,
    };
    simTest('orders', options, async (sim) => {
      await sim.run('2s');
      appendFileSync(process.env.HASHES, sim.seed + ' ' + sim.result.hash + '\\n');
    });`;
  try {
    writeFileSync(join(folder, 'orders.test.js'), test);
    // Vitest transforms a linked checkout, which is slow, but leaves an installed package to Node.js.
    writeFileSync(
      join(folder, 'vitest.config.mjs'),
      'export default { test: { server: { deps: { external: process.env.AS_INSTALLED ? [/dist/] : [] } } } };',
    );
    const results: string[] = [];
    for (const pool of ['forks', 'threads']) {
      const file = join(folder, pool);
      const vitest = join(ROOT, 'node_modules/vitest/vitest.mjs');
      const args = [vitest, 'run', '--pool', pool, '--root', folder];
      const env = {
        ...process.env,
        HASHES: file,
        CI: '',
        AS_INSTALLED: pool === 'threads' ? '1' : '',
      };
      await run(process.execPath, args, { cwd: folder, env });
      results.push([...new Set(readFileSync(file, 'utf8').split('\n'))].join('\n'));
    }
    expect(results[0]!.trim().split('\n')).toHaveLength(3);
    expect(results[1]).toBe(results[0]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
