import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { afterEach, beforeEach, expect, test } from 'vitest';

import { Workshop } from '../../../e2e/cli.ts';
import { expectUnchangedAfterTest } from '../project-files.ts';

let workshop: Workshop;

beforeEach(() => {
  workshop = new Workshop();
});

afterEach(() => {
  workshop.remove();
});

function writeProject(server: string, replicas = 1, folder = '.'): void {
  workshop.write(`${folder}/server.cjs`, server);
  workshop.write(
    `${folder}/client.mjs`,
    `export async function client({ http, wait }) {
      await wait('200ms');
      const { status, body } = await http.get('web', '/');
      if (status !== 200) throw new Error(body);
    }`,
  );
  workshop.write(
    `${folder}/scenario.yaml`,
    `name: web\nservices:\n  web: { entry: ./server.cjs, replicas: ${replicas} }\nclients: { entry: ./client.mjs }\nduration: 1s\nfaults: none\n`,
  );
}

const LISTEN = `require('http').createServer((_, response) => response.end('ok')).listen(3000);`;
const FUZZ = ['fuzz', 'scenario.yaml', '--no-shrink', '--json'];

test('a polyfill that throws when installed twice passes every seed', async () => {
  writeProject(
    `if ('lastItem' in []) throw new Error('installed twice');
    Object.defineProperty(Array.prototype, 'lastItem', { value() { return this.at(-1); } });
    ${LISTEN}`,
    2,
  );
  expectUnchangedAfterTest(workshop.folder);
  const { code, stdout } = await workshop.cli([...FUZZ, '--seeds', '3', '--workers', '0']);
  expect(code, stdout).toBe(0);
});

test("the host's language and the project's location do not change the hash", () => {
  const format = `JSON.stringify([
    String(new Date(0)), Date(), new Date(0).toTimeString(),
    new Date(0).toLocaleString('default', { month: 'long' }),
    (1234.5).toLocaleString('xx'), (1234.5).toLocaleString({}), (1234.5).toLocaleString('de'),
    new (new Intl.Collator().constructor)().compare('ä', 'z'),
  ])`;
  const server = `const fs = require('fs');
    const format = ${JSON.stringify(format)};
    fs.writeFileSync('new', '');
    const stats = ['server.cjs', 'new', '.', '/root'].map((path) => fs.statSync(path));
    const text = eval(format) + require('vm').runInNewContext(format) + JSON.stringify(stats);
    require('http').createServer().on('request', (_, response) => response.end(text)).listen(3000);`;
  const hashes = ['en_US', 'sv_SE'].map((locale, index) => {
    const folder = index === 0 ? 'near' : 'far/below/it';
    mkdirSync(workshop.path(folder), { recursive: true });
    writeProject(server, 1, folder);
    if (index > 0) workshop.write(`${folder}/notes.txt`, '');
    const { stdout } = workshop.shell(`cd ${folder} && $SPLITBRAIN run scenario.yaml --json`, {
      env: { LC_ALL: `${locale}.UTF-8`, TZ: index === 0 ? 'UTC' : 'Asia/Tokyo' },
    });
    return JSON.parse(stdout).runs[0].hash;
  });
  expect(hashes).toEqual([expect.any(String), hashes[0]]);
});

test("the host's locale does not reach a custom node", () => {
  workshop.write(
    'nodes.sim.mjs',
    `import { simulation } from 'splitbrain';
    const onStart = () => { throw new Error(new Date(0) + ' ' + (1234.5).toLocaleString()); };
    export default simulation({ name: 'nodes', nodes: { one: () => ({ onStart }) }, duration: '1s' });`,
  );
  const { stdout } = workshop.spawned(['run', 'nodes.sim.mjs', '--json', '--no-files'], {
    env: { LC_ALL: 'sv_SE.UTF-8', TZ: 'Asia/Tokyo' },
  });
  expect(stdout).toContain('GMT+0000 (Coordinated Universal Time) 1,234.5');
});

// Each start holds 16 MB, so 16 runs fit into the heap only if ended processes are freed.
test('memory stays flat over seeds, wherever a service attaches its state', () => {
  writeProject(`
    const state = new Array(2e6).fill(0.5);
    const read = () => state;
    require('reflect-metadata');
    Reflect.defineMetadata('state', read, Object);
    Object.defineProperty(Map.prototype, 'state', { get: read });
    require('diagnostics_channel').subscribe('channel', read);
    require('async_hooks').createHook({ init: read }).enable();
    new (require('async_hooks').AsyncLocalStorage)().enterWith(read);
    ${LISTEN}`);
  mkdirSync(join(workshop.folder, 'node_modules'));
  symlinkSync(
    join(import.meta.dirname, '../../../packages/node_modules/reflect-metadata'),
    join(workshop.folder, 'node_modules/reflect-metadata'),
  );
  const env = { NODE_OPTIONS: '--max-old-space-size=200' };
  const result = workshop.spawned(
    [...FUZZ, ...'--workers 1 --seeds 8 --verify-determinism 100'.split(' ')],
    {
      env,
    },
  );
  expect(result.code, result.stderr).toBe(0);
  expect(JSON.parse(result.stdout)).toMatchObject({ passed: 8, replacedWorkers: 0 });
});
