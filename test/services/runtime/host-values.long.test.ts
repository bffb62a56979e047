import { join } from 'node:path';

import { expect, it } from 'vitest';

import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { createProject, linkTo } from './modules/temporary-project.ts';

const PROJECT = '/simulated/6/5/4/3/2/1/project-root';

const DESCRIBES_ITSELF = `const fs = require('fs');
const previous = Error.prepareStackTrace;
Error.prepareStackTrace = (_, sites) => sites[0].getFileName();
const site = new Error().stack;
Error.prepareStackTrace = previous;
const names = [site, fs.realpathSync(__filename), fs.realpathSync.native(__filename), require.resolve(__filename)];
module.exports = { __filename, paths: module.paths, isConsistent: names.every((name) => name === __filename), stack: new Error('x').stack };`;

const SERVER = `import fs from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
const require = createRequire(import.meta.url);
const describe = (error) => [error.message, error.stack, error.path, error.url, error.requireStack];
const fail = (work) => Promise.resolve().then(work).catch(describe);
fs.symlinkSync(path.resolve('data.txt'), '/tmp/link');
fs.writeFileSync('/tmp/made.cjs', 'module.exports = __filename');
const values = {
  cwd: process.cwd(),
  process: [process.argv, process.execPath, process.env, os.EOL, path.sep],
  meta: [import.meta, import.meta.resolve('hoisted'), import.meta.resolve('./none.js')],
  resolved: [path.resolve('..'), path.relative('/', '.'), pathToFileURL('a b'), fileURLToPath(import.meta.url)],
  modules: [path.resolve('own.cjs'), 'hoisted', 'stored', 'linked'].map((name) => require(name)),
  cache: [require('/tmp/made.cjs'), Object.keys(require.cache), require.resolve.paths('x')],
  texts: [process.env.DATA, process.argv[2].slice(7), '/tmp/link', new URL('data.txt', import.meta.url)].map((file) => fs.readFileSync(file, 'utf8')),
  disk: [fs.readdirSync('/'), fs.readdirSync('/tmp'), fs.statSync('data.txt').ino, fs.readlinkSync('/tmp/link')],
  links: ['stored', 'linked'].map((name) => fs.realpathSync('node_modules/' + name)),
  errors: [
    new Error().stack,
    await fail(() => fs.readFileSync(new URL('none', import.meta.url))),
    await fail(() => require('./none')),
    await fail(() => import('./none.js')),
    await fail(() => import('none')),
  ],
};
createServer((request, response) => response.setHeader('content-type', 'application/json').end(JSON.stringify(values))).listen(3000);`;

async function run(folder: string, server: string) {
  const elsewhere = createProject({
    'linked/index.js': DESCRIBES_ITSELF,
    'store/node_modules/stored/index.js': DESCRIBES_ITSELF,
  });
  const root = createProject({
    'node_modules/hoisted/index.js': DESCRIBES_ITSELF,
    [`${folder}/node_modules/linked`]: linkTo(join(elsewhere, 'linked')),
    [`${folder}/node_modules/stored`]: linkTo(join(elsewhere, 'store/node_modules/stored')),
    [`${folder}/own.cjs`]: DESCRIBES_ITSELF,
    [`${folder}/add-on.cjs`]:
      'exports.open = ({ file }) => file; exports.Font = class { constructor(file) { this.file = file; } };',
    [`${folder}/data.txt`]: 'data',
    [`${folder}/server.mjs`]: server,
  });
  const cwd = join(root, folder);
  const data = join(cwd, 'data.txt');
  const env = { DATA: data, DATABASE: `sqlite://${data}` };
  let values: unknown;
  const { scenario, protocol } = simulation({
    name: 'values',
    duration: '1s',
    services: { api: { entry: join(cwd, 'server.mjs'), cwd, env, argv: [`--data=${data}`] } },
    async client({ http, wait }) {
      await wait('100ms');
      values = await http.get('api', '/').then(({ body }) => body, String);
    },
  });
  await waitForServices();
  const subject = { document: scenario, file: 'values.sim.js', protocols: { values: protocol } };
  const result = await onNextMacrotask(() => runScenario(compileDocument(subject), { seed: '1' }));
  const errors = result.world.simulation.failures.map(({ error }) => error);
  return { cwd, values, errors, hash: result.hash };
}

it('a service sees the same values in folders of different depth and name', async () => {
  const short = await run('a', SERVER);
  const long = await run('much/deeper/项目 (2)', SERVER);
  expect(short.errors).toEqual([]);
  expect(short.values).toMatchObject({
    cwd: PROJECT,
    texts: Array(4).fill('data'),
    modules: Array(4).fill({ isConsistent: true }),
  });
  expect(long.values).toEqual(short.values);
  expect(JSON.stringify(short.values)).not.toContain(process.cwd());
  expect(long.hash).toBe(short.hash);
});

it('a crash names the real files', async () => {
  const { cwd, errors } = await run('a', 'throw new Error(import.meta.filename);');
  expect(errors[0]!.message).toBe(join(cwd, 'server.mjs'));
  expect(errors[0]!.stack).not.toContain(PROJECT);
});

it('a native add-on gets real paths', async () => {
  const { cwd, values } = await run(
    'a',
    `import { createServer } from 'node:http';
    const [addOn, file] = [{}, import.meta.filename];
    process.dlopen(addOn, 'add-on.cjs');
    const { open, Font } = addOn.exports;
    createServer((_, response) => response.end(open({ file }) + new Font(file).file)).listen(3000);`,
  );
  expect(values).toBe(join(cwd, 'server.mjs').repeat(2));
});
