import { chmodSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, beforeAll, expect, it } from 'vitest';

import { hasPostgres } from '../../src/services/servers/index.ts';
import { writeFiles } from '../services/project/inspect/project-folder.ts';
import { skipUnless } from '../support/skip.ts';
import { Workshop } from './cli.ts';

const IMPORTS = `import assert from 'node:assert/strict';
import { simulation } from 'splitbrain';
import { postgres, redis } from 'splitbrain/services';`;
const READ_PLATFORM = `[process.platform, process.arch, require('os').platform(), require('os').arch()].join()`;

const shop = new Workshop();
beforeAll(() => {
  mkdirSync(shop.path('node_modules'));
  symlinkSync(join(import.meta.dirname, '../..'), shop.path('node_modules/splitbrain'));
});
afterAll(() => {
  shop.remove();
});

it('shows the platform of the host only to packages that choose a binary', () => {
  const names = ['built', 'prebuilt', 'node-gyp-build', 'plain'];
  writeFiles(shop.folder, {
    'as-mac.cjs': `Object.defineProperties(process, { platform: { value: 'darwin' }, arch: { value: 'arm64' } });`,
    ...Object.fromEntries(
      names.map((name) => [`node_modules/${name}/index.js`, `module.exports = ${READ_PLATFORM};`]),
    ),
    'node_modules/built/binding.gyp': '',
    'node_modules/prebuilt/package.json': {
      optionalDependencies: { 'prebuilt-linux-x64-gnu': '1' },
    },
    'app.cjs': `const [host, simulated] = ['darwin,arm64,darwin,arm64', 'linux,x64,linux,x64'];
      require('assert').deepEqual(
        [...${JSON.stringify(names)}.map((name) => require(name)), ${READ_PLATFORM}],
        [host, host, host, simulated, simulated],
      );
      console.log('checked');`,
    'app.sim.mjs': `${IMPORTS} export default simulation({ name: 'app', services: { app: { entry: 'app.cjs' } }, duration: '1s' });`,
  });
  const result = shop.spawned(['run', 'app.sim.mjs'], { env: { NODE_OPTIONS: '-r ./as-mac.cjs' } });
  expect(result.code, result.stdout).toBe(0);
});

it('expands a file pattern that the shell has left', async () => {
  for (const name of ['a', 'b'])
    writeFiles(shop.folder, {
      [`my (files)/${name}.yaml`]: `{ name: ${name}, protocol: raft, duration: 1s }`,
    });
  const { stdout } = await shop.cli(['run', 'my (files)/*.yaml', '--json']);
  expect(JSON.parse(stdout)).toMatchObject({ runs: [{ scenario: 'a' }, { scenario: 'b' }] });
  expect((await shop.cli(['merge', 'none-*.json'])).stderr).toContain('no file matches');
});

it(
  'reports the log of a database that exits as it starts',
  skipUnless(hasPostgres(), 'needs PostgreSQL'),
  () => {
    const TMPDIR = shop.path('long'.repeat(25));
    mkdirSync(TMPDIR);
    for (const folder of [shop.folder, TMPDIR]) chmodSync(folder, 0o777);
    shop.write(
      'db.sim.mjs',
      `${IMPORTS} export default simulation({ name: 'db', services: { db: postgres({ server: true }) }, client: ({ sql }) => sql('db', 'select 1') });`,
    );
    const { code, stderr } = shop.spawned(['run', 'db.sim.mjs'], { env: { TMPDIR } });
    expect(stderr).toMatch(/db: PostgreSQL[^]*is too long/);
    expect(code).toBe(64);
  },
);

// Redis 7.0 saves before it replies to FLUSHALL, but not to FLUSHDB.
it.each([
  [['FLUSHALL'], null],
  [['FLUSHDB'], '10'],
])('after %j and a power loss, a saved key is %s', async (command, value) => {
  shop.write(
    'flush.sim.mjs',
    `${IMPORTS} export default simulation({
      name: 'flush',
      services: { cache: redis() },
      clients: 1,
      faults: [
        { at: '1s', kind: 'stop', target: 'cache', for: '1s' },
        { when: { request: '${command[0]!}*', on: 'answered' }, after: '15ms', kind: 'power-loss', target: 'cache', for: '1s' },
      ],
      async client({ redis, wait }) {
        await redis('cache', 'SET', 'price', '10');
        await wait('3s');
        await redis('cache', ...${JSON.stringify(command)});
      },
      invariants: { price: async ({ redis }) => assert.equal(await redis('cache', 'GET', 'price'), ${JSON.stringify(value)}) },
    });`,
  );
  const result = await shop.fresh(['run', 'flush.sim.mjs']);
  expect(result.code, result.stdout + result.stderr).toBe(0);
});
