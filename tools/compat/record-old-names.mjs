// Records files of 0.5.0 that have the names and the idle clients of version 1 of the formats:
//
//   node tools/compat/record-old-names.mjs <built checkout of 0.5.0>
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs';
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';

import { writeFiles } from './records.mjs';

const [path] = process.argv.slice(2);
if (path === undefined) throw new Error('usage: record-old-names.mjs <built checkout of 0.5.0>');
const project = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-record-')));

writeFiles(project, {
  'package.json': '{ "type": "module" }\n',
  'api.js': `import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

if (existsSync('api.lock')) process.exit(1);
writeFileSync('api.lock', '');
createServer((request, response) => response.end('ok')).listen(80);
`,
  'client.js': `export async function client({ wait }) {
  for (let count = 0; count < 10; count += 1) {
    await fetch('http://api/').catch(() => {});
    await wait(100);
  }
}
`,
  'locked.yaml': `name: locked
services: { api: { entry: ./api.js } }
clients: { entry: ./client.js }
duration: 2s
faults:
  - { kind: dns-failure, target: clients, at: 0s, for: 300ms }
  - { kind: kill, target: api, at: 1s, for: 100ms }
`,
  'idle.yaml': `name: idle
title: The clients do nothing
protocol: raft
bug: double-vote
topology: { servers: 5, clients: 2 }
nemesis: default
duration: 3s
`,
  'belief.yaml': `name: belief
protocol: redlock
config: { checkBelief: true, ttl: 1s }
duration: 3s
faults: [{ kind: pause, target: holder, at: 500ms, for: 2s }]
`,
});

const FUZZ = '--seeds 1..4 -j 0 --no-shrink --json';
for (const [command, output] of [
  ['run locked.yaml'],
  ['corpus add last --expect violated --name locked'],
  ['run idle.yaml --seed 8'],
  ['corpus add idle.yaml --seed 8 --name idle'],
  ['corpus add belief.yaml --set config.judgeBelief=true --expect violated --name belief'],
  [`fuzz locked.yaml ${FUZZ} --shard 1/2 --metrics --state locked.jsonl`, 'locked.json'],
  [
    `fuzz locked.yaml belief.yaml ${FUZZ} --shard 1/2 --known corpus --state known.jsonl`,
    'known.json',
  ],
  [`fuzz raft ${FUZZ} --shard 1/2 --state raft.jsonl`, 'raft.json'],
  ['fuzz idle.yaml --seeds 8..8 -j 0 --no-shrink --no-files --json', 'idle.json'],
]) {
  const args = [join(resolve(path), 'bin', 'splitbrain.js'), ...command.split(' ')];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: project,
    encoding: 'utf8',
  });
  if (status === null || status >= 64) throw new Error(`${command}: ${status}\n${stderr}`);
  if (output !== undefined) writeFileSync(join(project, output), stdout);
}

const files = readdirSync(project, { recursive: true })
  .filter((file) => statSync(join(project, file)).isFile())
  .sort()
  .map((file) => [
    file,
    readFileSync(join(project, file), 'utf8')
      .replaceAll(project, '/project')
      .replaceAll(resolve(path), '/splitbrain'),
  ]);
writeFileSync(
  new URL('../../test/compat/old-names.json.gz', import.meta.url),
  gzipSync(JSON.stringify(Object.fromEntries(files))),
);
rmSync(project, { recursive: true });
