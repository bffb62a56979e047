import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

import { findReplicaGroup } from '../../../../src/services/project/inspect/deployment/replicas.ts';
import {
  findSources,
  inspectProject,
} from '../../../../src/services/project/inspect/inspect-project.ts';
import { Workshop } from '../../../e2e/cli.ts';
import { matchMessage } from '../../../message.ts';
import { createProject, MINIMAL, SERVER, type Files } from './project-folder.ts';

const DOCKERFILE = 'FROM node:26\nWORKDIR /app\nCOPY . .\nCMD ["node", "server.js"]\n';

function withCompose(services: Record<string, object>, others: object = {}): Files {
  const built = Object.entries(services).map(([name, one]) => [name, { build: '.', ...one }]);
  const all = { ...Object.fromEntries(built), ...others };
  return { ...MINIMAL, Dockerfile: DOCKERFILE, 'compose.yaml': { services: all } };
}
const withScripts = (scripts: object): Files => ({
  'package.json': { scripts },
  'server.js': SERVER,
});
const env = (environment: object) => ({ environment });
const PEERS = env({ PEERS: 'n1=http://n1:3000,n2=http://n2:3000' });
const ROLES = env({ ORDERS_URL: 'http://orders:3000', USERS_URL: 'http://users:3000' });

test.each<[string, string[] | undefined, Files]>([
  ['a list of all', ['n1', 'n2'], withCompose({ n1: PEERS, n2: PEERS, gateway: PEERS })],
  [
    'arguments',
    ['red', 'blue'],
    withCompose({
      red: { command: 'node server.js --peer blue:3000' },
      blue: { command: 'node server.js --peer red:3000' },
    }),
  ],
  [
    'the first member',
    ['kv-a', 'kv-b', 'kv-c'],
    withCompose({ 'kv-a': {}, 'kv-b': env({ JOIN: 'kv-a' }), 'kv-c': env({ JOIN: 'kv-a' }) }),
  ],
  [
    'host names',
    ['n1', 'n2'],
    withCompose({
      n1: { hostname: 'east', ...env({ MEMBERS: '["west"]' }) },
      n2: { hostname: 'west', ...env({ MEMBERS: '["east"]' }) },
    }),
  ],
  [
    'scripts with variables',
    ['n1', 'n2'],
    withScripts({
      start: 'node server.js',
      node1: 'PORT=3001 PEERS=http://localhost:3002 node server.js',
      node2: 'PORT=3002 PEERS=http://localhost:3001 node server.js',
    }),
  ],
  [
    'scripts with arguments',
    ['n1', 'n2'],
    withScripts({ a: 'node server.js 3001 3002', b: 'node server.js 3002 3001' }),
  ],
  [
    'only their own names',
    undefined,
    withCompose({ n1: env({ ID: 'n1' }), n2: env({ ID: 'n2' }) }),
  ],
  ['the roles of one program', undefined, withCompose({ orders: ROLES, users: ROLES })],
  [
    'peers with a database',
    undefined,
    withCompose({ n1: PEERS, n2: PEERS }, { db: { image: 'postgres:18' } }),
  ],
  [
    'scripts for two stages',
    undefined,
    withScripts({ start: 'PORT=8080 node server.js', dev: 'PORT=3000 node server.js' }),
  ],
])('the replicas of %s are %j', (_, names, files) => {
  const findings = { found: [], guessed: [], skipped: [] };
  const { deployment } = inspectProject(findSources(createProject(files), {})!, findings)!;
  expect(findReplicaGroup(deployment)?.names).toEqual(names);
});

test('the simulation of a cluster stops until it is completed, and `init` keeps it', async () => {
  const shop = new Workshop();
  onTestFinished(() => shop.remove());
  for (const [name, content] of Object.entries(withCompose({ n1: PEERS, n2: PEERS })))
    shop.write(name, typeof content === 'string' ? content : JSON.stringify(content));
  expect(await shop.cli('init')).toMatchObject({ code: 2 });
  const read = (): string => readFileSync(join(shop.folder, 'splitbrain.sim.mjs'), 'utf8');
  const text = read();
  expect(text).toMatch(/compose: [^]*contract: 'store'/);
  const { code, stderr } = await shop.cli('fuzz');
  expect(code).toBe(64);
  expect(stderr).toEqual(matchMessage('TODO', 'splitbrain.adapter.mjs'));
  expect(await shop.cli('init')).toMatchObject({ code: 64 });
  expect(read()).toBe(text);
});
