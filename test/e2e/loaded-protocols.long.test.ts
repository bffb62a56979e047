import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

import { packagePath, packageUrl } from '../../src/util/package-paths.ts';
import { createProject, type Files } from '../services/project/inspect/project-folder.ts';

const COMMAND = packagePath('bin/splitbrain.js');
/** The bundler starts the code of each source file with a comment that names it. */
const PROTOCOL_FILE =
  /^\/\/ src\/protocols\/(?!kit\/)((?:consensus|locks|messaging|transactions)\/[\w-]+|[\w-]+)\//gm;
const RAFT = ['consensus/key-value', 'consensus/raft'];

const OPTIONS = `{
  compose: 'compose.yaml',
  client: async ({ http, wait }) => {
    await http.get('api', '/').catch(() => {});
    await wait('1s');
  },
}`;
const PROJECT: Files = {
  'package.json': { type: 'module' },
  'compose.yaml':
    'services:\n  api: { image: node, working_dir: /app, volumes: [.:/app], command: node api.cjs }\n  cache: { image: redis }',
  'api.cjs': "require('node:http').createServer((_, response) => response.end()).listen(3000);",
};

/** Runs Node.js in a project, and lists the folders of `protocols` that any of its threads loads. */
function listLoadedProtocols(args: readonly string[], files: Files = {}): string[] {
  const cwd = createProject(files);
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(packagePath('.'), join(cwd, 'node_modules/splitbrain'));
  const coverage = join(cwd, '.coverage');
  const env = { PATH: process.env['PATH'], NODE_V8_COVERAGE: coverage };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd,
    env,
    encoding: 'utf8',
  });
  expect(status, stdout + stderr).toBe(0);
  const urls = readdirSync(coverage).flatMap((name) => {
    const text = readFileSync(join(coverage, name), 'utf8');
    return (JSON.parse(text) as { result: { url: string }[] }).result.map(({ url }) => url);
  });
  const code = [...new Set(urls)]
    .filter((url) => url.startsWith(packageUrl('dist/').href))
    .map((url) => readFileSync(new URL(url), 'utf8'))
    .join('\n');
  return [...new Set(Array.from(code.matchAll(PROTOCOL_FILE), ([, folder]) => folder!))].sort();
}

it('loads only Raft for a run of Raft', () => {
  expect(listLoadedProtocols([COMMAND, 'run', 'default-faults', '--no-files'])).toEqual(RAFT);
});

it('loads no protocol for a campaign of a Compose project', () => {
  const simulation = `import { simulation } from 'splitbrain';
    export default simulation({ name: 'demo', faults: 'none', ...${OPTIONS} });`;
  const args = [COMMAND, 'fuzz', '--seeds', '1', '--workers', '1'];
  expect(listLoadedProtocols(args, { ...PROJECT, 'splitbrain.sim.js': simulation })).toEqual([]);
});
