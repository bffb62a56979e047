import { cpSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';

import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { Workshop, type CliResult } from '../../e2e/cli.ts';
import { matchMessage } from '../../message.ts';

const FILES: Readonly<Record<string, string>> = {
  'package.json': '{ "type": "module" }',
  'shop.yaml': `name: shop
services: { web: { entry: ./server.js, env: { MODE: a } } }
clients: { entry: ./client.js }
duration: 1s
faults: none
`,
  'server.js': `import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import greeting from 'greeting';
const facts = [greeting, readFileSync('data.txt'), existsSync('.env'), readdirSync('migrations')];
createServer(async (request, response) => {
  if (Math.random() < 0.4) await import('./lib/rare.js');
  response.end(facts.join());
}).listen(3000);
`,
  'client.js': `export async function client({ http, wait }) {
  await wait('100ms');
  await http.get('web', '/');
}
`,
  'lib/rare.js': 'export {};',
  'data.txt': 'data',
  'migrations/1.sql': 'select 1',
  'node_modules/greeting/package.json': '{ "name": "greeting", "version": "1.0.0" }',
  'node_modules/greeting/index.js': 'module.exports = "hello";',
  'own.sim.js': `import { readFileSync } from 'node:fs';
import { simulation } from 'splitbrain';
import { limit } from './limit.ts';
import rules from './rules.cjs';
const name = readFileSync(new URL('./name.txt', import.meta.url), 'utf8').trim();
export default simulation({
  name,
  nodes: { idle: () => ({ onStart() {}, onMessage() {} }) },
  duration: '1s',
  faults: 'none',
  always: { small: () => limit < rules.most },
});
`,
  'limit.ts': 'export const limit: number = 1;',
  'rules.cjs': 'module.exports = { most: require("./most.cjs") };',
  'most.cjs': 'module.exports = 2;',
  'name.txt': 'own',
};

const workshops: Workshop[] = [];
afterAll(() => {
  for (const workshop of workshops) workshop.remove();
});

function createProject(source?: Workshop): Workshop {
  const workshop = new Workshop();
  workshops.push(workshop);
  if (source !== undefined) cpSync(source.folder, workshop.folder, { recursive: true });
  else
    for (const [name, text] of Object.entries(FILES)) {
      mkdirSync(dirname(workshop.path(name)), { recursive: true });
      workshop.write(name, text);
    }
  return workshop;
}

const fuzz = (project: Workshop, args: string, workers = 0) =>
  project.fresh(`fuzz ${args} --seeds 8 -j ${workers}`);

function edit(project: Workshop, ...names: readonly string[]): void {
  for (const name of names) project.write(name, `${FILES[name] ?? ''}\n`);
}

describe('--resume', () => {
  const original = createProject();
  // This thread would also record what earlier tests have read.
  beforeAll(async () => {
    await fuzz(original, 'shop.yaml --state shop.jsonl', 1);
    await fuzz(original, 'own.sim.js', 1);
  });

  it('continues in a moved project that has unrelated new files', async () => {
    const moved = createProject(original);
    edit(moved, 'README.md', 'lib/unused.js');
    for (const args of ['shop.yaml --state shop.jsonl', 'own.sim.js']) {
      const { code, stdout } = await fuzz(moved, `${args} --resume --json`);
      expect(code).toBe(0);
      expect(JSON.parse(stdout)).toMatchObject({ resumedSeeds: 8, passed: 8 });
    }
  });

  it.each([
    ['shop.yaml --state shop.jsonl', ['server.js', 'client.js', 'lib/rare.js', 'data.txt']],
    ['shop.yaml --state shop.jsonl', ['shop.yaml', 'node_modules/greeting/package.json']],
    ['own.sim.js', ['own.sim.js', 'limit.ts', 'rules.cjs', 'most.cjs', 'name.txt']],
  ])('of %s is rejected after a change to %j', async (args, names) => {
    const changed = createProject(original);
    edit(changed, ...names);
    const { code, stderr } = await fuzz(changed, `${args} --resume`);
    expect(code).toBe(64);
    for (const name of names) expect(stderr).toContain(`${name} changed`);
  });

  it('is rejected after files that the service looks for were added or removed', async () => {
    const changed = createProject(original);
    edit(changed, '.env', 'migrations/2.sql');
    rmSync(changed.path('lib/rare.js'));
    const { stderr } = await fuzz(changed, 'shop.yaml --state shop.jsonl --resume');
    for (const change of ['.env was added', 'migrations changed', 'lib/rare.js was removed'])
      expect(stderr).toContain(change);
  });

  it('accepts a state file without fingerprints, and warns that the code was not compared', async () => {
    const old = createProject(original);
    const text = readFileSync(old.path('shop.jsonl'), 'utf8');
    old.write(
      'shop.jsonl',
      text
        .replace('campaign/2', 'campaign/1')
        .replaceAll(/,"inputBase":"[^"]*"|,"inputs":\{[^}]*\}/g, ''),
    );
    const { code, stdout } = await fuzz(old, 'shop.yaml --state shop.jsonl --resume');
    expect(code).toBe(0);
    expect(stdout).toEqual(matchMessage('version', 'code'));
  });
});

it('merge accepts shards from two checkouts only if they ran the same code', async () => {
  const [here, there] = [createProject(), createProject()];
  const save = (name: string, { stdout }: CliResult) => here.write(name, stdout);
  save('1.json', await fuzz(here, 'shop.yaml --shard 1/2 --json'));
  save('2.json', await fuzz(there, 'shop.yaml --shard 2/2 --json'));
  edit(there, 'server.js');
  save('2-changed.json', await fuzz(there, 'shop.yaml --shard 2/2 --json'));
  expect((await here.fresh(['merge', '1.json', '2.json'])).code).toBe(0);
  const { code, stderr } = await here.fresh(['merge', '1.json', '2-changed.json']);
  expect(code).toBe(64);
  expect(stderr).toEqual(matchMessage('server.js'));
});
