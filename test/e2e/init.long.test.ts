import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { matchMessage } from '../message.ts';
import { writeFiles } from '../services/project/inspect/project-folder.ts';
import { cliIn, Workshop } from './cli.ts';

let shop: Workshop;

beforeEach(() => {
  shop = new Workshop();
});
afterEach(() => {
  shop.remove();
});

it('writes a simulation, its test and package.json, and prints the next commands', async () => {
  const { code, stdout } = await shop.cli(['init']);
  expect(code).toBe(0);
  expect(stdout).toMatch(/npm install --save-dev \.\/splitbrain-\S+\.tgz vitest/);
  expect(stdout).toContain('npx vitest run simulation/order-numbers.test.ts');
  expect(JSON.parse(readFileSync(shop.path('package.json'), 'utf8'))).toMatchObject({
    type: 'module',
  });
});

it('keeps existing files and writes the missing ones', async () => {
  shop.write('package.json', '{ "devDependencies": { "jest": "30", "splitbrain": "1" } }');
  mkdirSync(shop.path('simulation'));
  shop.write('simulation/order-numbers.test.js', '// mine');
  const { code, stdout } = await shop.cli(['init']);
  expect(code).toBe(0);
  expect(stdout).toEqual(matchMessage('simulation/order-numbers.test.js'));
  expect(stdout).toContain('wrote   simulation/order-numbers.sim.js');
  expect(stdout).not.toContain('npm install');
  expect(readFileSync(shop.path('simulation/order-numbers.test.js'), 'utf8')).toBe('// mine');
});

it('reports an invalid package.json and writes nothing', async () => {
  shop.write('package.json', '{ "scripts": 7 }');
  const { code, stdout, stderr } = await shop.cli(['init']);
  expect([code, stdout]).toEqual([64, '']);
  expect(stderr).toEqual(matchMessage('package.json', 'package.scripts'));
});

it('writes a scenario for a single service, and `fuzz` finds the scenario', async () => {
  shop.write('package.json', '{ "type": "module" }');
  shop.write(
    'shop.js',
    `import { createServer } from 'node:http';
createServer((request, response) => response.end('{ "id": 7 }')).listen(3000);
`,
  );
  shop.write('shop.http', 'POST http://shop/orders\n\n###\nGET http://shop/orders/1\n');
  const { code, stdout } = await shop.cli(['init', './shop.js', '--requests', 'shop.http']);
  expect(code).toBe(0);
  expect(stdout).toContain('wrote   scenarios/shop.yaml');
  expect(readFileSync(shop.path('scenarios/shop.client.js'), 'utf8')).toContain(
    "http.get('shop', `/orders/${order.id}`)",
  );
  const fuzzed = await shop.fresh(['fuzz', '--seeds', '2', '--workers', '0']);
  expect(fuzzed.stdout).toContain('2 passed, 0 failed');
});

it('points to the schema of the installed package, also in a parent folder', async () => {
  mkdirSync(shop.path('node_modules/splitbrain'), { recursive: true });
  mkdirSync(shop.path('packages/api'), { recursive: true });
  shop.write('packages/api/server.js', '');
  expect((await cliIn(shop.path('packages/api'), ['init', './server.js'])).code).toBe(2);
  expect(readFileSync(shop.path('packages/api/scenarios/server.yaml'), 'utf8')).toContain(
    '$schema=../../../node_modules/splitbrain/scenarios/scenario.schema.json\n',
  );
});

it('`fuzz` reports a service that never responds', async () => {
  shop.write('package.json', '{ "type": "module" }');
  shop.write(
    'mute.js',
    "import { createServer } from 'node:http';\ncreateServer(() => {}).listen(3000);\n",
  );
  await shop.cli(['init', './mute.js']);
  const { stdout } = await shop.fresh(['fuzz', '--seeds', '2', '--workers', '0']);
  expect(stdout).toEqual(matchMessage('run'));
});

it('explains why a project cannot start, and writes no example in its place', async () => {
  writeFiles(shop.folder, { 'api/package.json': { scripts: { start: 'bun server.ts' } } });
  const { code, stdout } = await shop.cli(['init']);
  expect(code).toBe(64);
  expect(stdout).toMatch(/api\/package\.json[^]*bun/);
  expect(readdirSync(shop.folder)).toEqual(['api']);
});
