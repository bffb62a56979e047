// Records the documented API and the file formats of a released version:
//
//   node tools/compat/record.mjs <release> <built checkout of that release>
//
// The record goes to test/compat/<release>/, where the tests compare the current version with it.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync } from 'node:fs';
import { rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

import { parse } from 'yaml';

import {
  listDocumentedExports,
  selectDocumentedFields,
  selectDocumentedFlags,
} from './documented.mjs';
import { fieldsOf, flagsOf } from './surface.mjs';

const [release, path = ''] = process.argv.slice(2);
const checkout = resolve(path);
if (path === '' || !existsSync(join(checkout, 'dist')))
  throw new Error('usage: node tools/compat/record.mjs <release> <built checkout>');
const target = fileURLToPath(new URL(`../../test/compat/${release}/`, import.meta.url));
/** Code that the release gave to users. It is stored compressed, in programs.json.gz. */
const SOURCE_FOLDERS = ['examples', 'templates'];
const workshop = mkdtempSync(join(tmpdir(), 'splitbrain-record-'));
const run = (...args) => {
  const { stdout, status, stderr } = spawnSync(
    process.execPath,
    [join(checkout, 'bin', 'splitbrain.js'), ...args],
    { cwd: workshop, encoding: 'utf8', maxBuffer: 1 << 28 },
  );
  if (status === null || status >= 64) throw new Error(`${args.join(' ')}: ${status}\n${stderr}`);
  return stdout;
};

rmSync(target, { recursive: true, force: true });
mkdirSync(target, { recursive: true });

// Records the files that users store.
const FAILING = `name: votes-twice
title: A server votes twice in a term
protocol: raft
bug: double-vote
topology: { servers: 5, clients: 2 }
duration: 3s
liveness: 5s
workload: { mix: { read: 1, write: 1 }, keys: 2 }
nemesis: default
`;
const WITH_SERVERS = `name: with-servers
services:
  shop: { entry: ./examples/orders/mended.js, replicas: 1, env: { MODE: test }, argv: [--quiet] }
  cache: { redis: { persistence: always } }
  registry: { etcd: { members: 3 } }
  events: kafka
  jobs: rabbitmq
  locks: zookeeper
  payments: { http: { 'POST /v1/charges': { status: 201 }, lostResponseRate: 0.1 } }
clients: { entry: ./examples/orders/client.js, count: 2 }
duration: 8s
faults: [{ id: restart, kind: kill, target: cache, at: 1s, for: 500ms }]
model: set
`;
const AIMED = `name: aimed
protocol: raft
topology: { servers: 3, clients: 2 }
duration: 2s
workload: { mix: { read: 1, write: 1 }, keys: 2 }
faults: { profile: default, aimed: 100% }
`;
const REGIONS = `name: regions
protocol: raft
duration: 2s
network:
  regions: { us: [n1, n2, n3], eu: [n4, n5] }
  links: [{ between: [us, eu], latency: 20ms }]
faults: [{ at: 1s, kind: isolate, target: region of leader, for: 500ms }]
`;
/** The template of a log has no implementation, so an example stands in for it. */
const ADAPTERS = [
  ...['lock', 'store', 'transactions'].map((name) => `templates/adapters/${name}/simulation.mjs`),
  'examples/own-raft/raft.sim.mjs',
  'templates/adapters/maelstrom/simulation.mjs',
];
/** Scenarios with services, and modules that define simulations. */
const PROGRAMS = [
  'with-servers.yaml',
  'examples/orders.yaml',
  'examples/accounts.yaml',
  'examples/payments.sim.js',
  'examples/job-queue.sim.ts',
  'templates/order-numbers.sim.ts',
  ...ADAPTERS,
];
const shard = (part) =>
  run('fuzz', 'votes-twice.yaml', '--seeds', '1..12', '-j', '0', '--no-shrink', '--json', ...part);
writeFileSync(join(workshop, 'votes-twice.yaml'), FAILING);
writeFileSync(join(workshop, 'with-servers.yaml'), WITH_SERVERS);
writeFileSync(join(workshop, 'aimed.yaml'), AIMED);
writeFileSync(join(workshop, 'regions.yaml'), REGIONS);
for (const folder of SOURCE_FOLDERS)
  cpSync(join(checkout, folder), join(workshop, folder), { recursive: true });
run('run', 'with-servers.yaml');
run('run', 'default-faults', 'redlock-faults', 'zk-faults', '2pc-nemesis', 'showcase');
for (const file of ['aimed.yaml', 'regions.yaml', ...ADAPTERS]) run('run', file);
run('run', 'core', '--seed', '3');
for (const part of [1, 2])
  writeFileSync(
    join(workshop, `shard-${part}.json`),
    shard(['--shard', `${part}/2`, '--state', `campaign-${part}.jsonl`]),
  );
run('shrink', 'last-failed', '-o', 'smallest.yaml');
run('corpus', 'add', 'smallest.yaml', '--name', 'votes-twice');
// Records an accepted failure, and a small run.
writeFileSync(join(workshop, 'accepted.yaml'), FAILING.replace('votes-twice', 'accepted'));
run(
  'fuzz',
  'accepted.yaml',
  '--seeds',
  '1..6',
  '-j',
  '0',
  '--no-state',
  '--known',
  'corpus',
  '--accept',
);
run('replay', '2pc', '--seed', '1.s1-17');

// Records the JSON output of each command, run on the files above.
const JSON_COMMANDS = [
  ['run', 'showcase', '--json'],
  ['replay', 'showcase', '--json'],
  ['check', join('.splitbrain/runs', historyOf('showcase')), '--json'],
  ['check', join('.splitbrain/runs', historyOf('showcase')), '-c', 'all', '--json'],
  ['diff', 'showcase', '--without', 'cut', '--json'],
  ['fuzz', 'votes-twice.yaml', '--seeds', '1..4', '-j', '0', '--no-state', '--json'],
  ['shrink', 'last-failed', '--json'],
  ['merge', 'shard-1.json', 'shard-2.json', '--json'],
  ['corpus', 'list', '--json'],
  ['corpus', 'verify', '--json'],
  ['list', 'showcase', '--json'],
  ['list', '--protocols', '--json'],
  ['list', '--bugs', 'raft', '--json'],
  ['list', '--properties', 'raft', '--json'],
  ['list', '--nemesis', '--json'],
  ['list', '--metrics', 'raft', '--json'],
  ['list', '--presets', '--json'],
  ['run', 'with-servers.yaml', '--json'],
  'sweep inconsistency-window --over config.shipEvery=0s,20ms --metric window-max --seeds 1 --json'.split(
    ' ',
  ),
  ['bench', 'engine', '--quick', '--json'],
  ['corpus', 'prune', '--json'],
  ['doctor', '--json'],
  ['explore', 'smallest.yaml', '--bounds', 'timeouts=1,requests=1', '--json'],
  ['likelihood', 'last-failed', '--points', '2', '--runs', '2', '--json'],
  [
    'mutants',
    'raft',
    '--bug',
    'double-vote',
    '--budget',
    '3',
    '--no-black-box',
    '-j',
    '1',
    '--json',
  ],
];
// Copies the stored files before the commands below add more runs.
for (const name of readdirSync(workshop).filter((name) => !SOURCE_FOLDERS.includes(name)))
  cpSync(
    join(workshop, name),
    join(target, 'files', name.replace('.splitbrain', 'dot-splitbrain')),
    {
      recursive: true,
    },
  );
// A stored run names its bundled scenario by an absolute path, which only exists on this machine.
for (const [file, text] of Object.entries(textsOf(join(target, 'files'), 'run.json')))
  writeFileSync(join(target, 'files', file), text.replaceAll(checkout, 'node_modules/splitbrain'));
const json = JSON_COMMANDS.map((args) => ({
  args,
  fields: selectDocumentedFields(checkout, fieldsOf(JSON.parse(run(...args)))),
}));
const flags = selectDocumentedFlags(checkout, flagsOf(run('completion', 'fish')));
pack('command-line', { flags, json });
pack('programs', {
  files: Object.fromEntries(
    SOURCE_FOLDERS.flatMap((folder) =>
      Object.entries(textsOf(join(checkout, folder), '')).map(([file, text]) => [
        `${folder}/${file}`,
        text,
      ]),
    ),
  ),
  scenarios: Object.fromEntries(
    PROGRAMS.map((file) => [
      file,
      JSON.parse(run('run', file, '--json')).runs.map(({ scenario }) => scenario),
    ]),
  ),
});

// Records the scenario schema and every bundled scenario.
const schema = JSON.parse(run('scenario', 'schema'));
const { protocols } = JSON.parse(run('list', '--protocols', '--json'));
const { bugs } = JSON.parse(run('list', '--bugs', '--json'));
const { builtIn, invariants } = JSON.parse(run('list', '--properties', '--json'));
const files = textsOf(join(checkout, 'scenarios'), '.yaml');
pack('scenarios', { schema, protocols, bugs, builtIn, invariants, files });
pack('library', listDocumentedExports(checkout));

// Records the link of each lesson.
pack(
  'lessons',
  listClaims().map(({ id, scenarios }) => `#run=${scenarios.join('&run=')}&claim=${id}&lang=zh`),
);

// Records a project after `init`, which a later `init` continues.
const project = join(workshop, 'greeter');
mkdirSync(project);
writeFileSync(join(project, 'package.json'), '{ "scripts": { "start": "node server.js" } }');
writeFileSync(
  join(project, 'server.js'),
  "require('node:http').createServer((_, response) => response.end('hello')).listen(3000);",
);
writeFileSync(join(project, 'requests.http'), 'GET http://localhost:3000/greeting\n');
run('init', 'greeter', '--requests', 'greeter/requests.http');
pack('init', textsOf(project, ''));
rmSync(workshop, { recursive: true });

const verdicts = fileURLToPath(new URL('record-verdicts.mjs', import.meta.url));
execFileSync(process.execPath, [verdicts, release, checkout], { stdio: 'inherit' });

function historyOf(scenario) {
  const folder = join(workshop, '.splitbrain', 'runs', scenario);
  return join(scenario, readdirSync(folder)[0], 'history.jsonl');
}

function pack(name, data) {
  writeFileSync(join(target, `${name}.json.gz`), gzipSync(JSON.stringify(data), { level: 9 }));
}

function textsOf(folder, ending) {
  const texts = {};
  for (const entry of readdirSync(folder, { recursive: true }).map(String).sort())
    if (entry.endsWith(ending) && statSync(join(folder, entry)).isFile())
      texts[entry] = readFileSync(join(folder, entry), 'utf8');
  return texts;
}

/** Releases before 0.3.0 have no `claims` folder. Their claims are the rows of the scenario index. */
function listClaims() {
  const folder = join(checkout, 'claims');
  if (existsSync(folder))
    return readdirSync(folder)
      .sort()
      .flatMap((file) => parse(readFileSync(join(folder, file), 'utf8')).sections)
      .flatMap(({ claims }) => claims);
  const index = readFileSync(join(checkout, 'docs/reference/scenario-index.md'), 'utf8');
  return [...index.matchAll(/^\| .+? \| `splitbrain run ([^`]+)`.*?(?:\| (\d+) \|)?$/gm)].map(
    ([, names, id], row) => ({ id: id ?? row + 1, scenarios: names.split(' ') }),
  );
}
