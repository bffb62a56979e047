import { afterAll, expect, it } from 'vitest';

import { Workshop } from '../e2e/cli.ts';
import { cloneProject } from './project.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

/** Every value is true under the real Node.js. */
const SERVICE = `
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { cpus } from 'node:os';

const thrownBy = (work) => { try { work(); } catch (error) { return error; } };
const { constructor: CloneDate } = structuredClone(new Date());
const facts = {
  created: new Date() instanceof Date,
  cloned: structuredClone(new Date()) instanceof Date,
  mtime: statSync('.').mtime instanceof Date,
  constructor: CloneDate === Date && new Date().constructor === Date,
  clock: Math.abs(CloneDate.now() - Date.now()) < 1000,
  instant: new Date().toTemporalInstant() instanceof Temporal.Instant,
  now: Temporal.Now.instant() instanceof Temporal.Instant,
  globals: ['Array', 'Error', 'Promise', 'Uint8Array', 'JSON', 'Map', 'Intl'].every((name) => globalThis[name] === (0, eval)(name)),
  functions: [Math.max, Reflect.get, Atomics.add, WebAssembly.validate].every((one) => one.constructor === Function),
  keys: Object.getPrototypeOf(Reflect.ownKeys({})) === Array.prototype,
  wasm: Object.getPrototypeOf(WebAssembly.CompileError) === Error,
  signal: AbortSignal.timeout(1) instanceof EventTarget,
  blob: (await new Response('a').blob()) instanceof Blob,
  errors: thrownBy(() => readFileSync('missing')) instanceof Error,
  subclasses: !(thrownBy(() => readFileSync('missing')) instanceof class extends Error {}),
  arrays: [readdirSync('.'), cpus(), process.argv].every((one) => one instanceof Array),
  promises: import('node:os') instanceof Promise,
};
const wrong = Object.keys(facts).filter((name) => !facts[name]).join();
if (process.env.PORT === undefined) console.log('wrong:' + wrong);
else createServer((_, response) => response.end('wrong:' + wrong)).listen(process.env.PORT);
`;

const TEST = `
const options = {
  services: { api: { entry: 'api.mjs', env: { PORT: '3000' } } },
  async client({ http, wait }) {
    await wait('100ms');
    seen = (await http.get('api', '/')).body;
  },
  faults: 'none', seeds: 1, freshSeeds: 0, shrink: false,
};
let seen;
simTest('a service has one realm', options, async (sim) => {
  await sim.run('1s');
  expect(seen).toBe('wrong:');
});`;

it('under Jest, a service sees the same classes as under Node.js', () => {
  const shell = cloneProject(workshop, {
    'package.json': '{ "jest": { "transform": {} } }',
    'api.mjs': SERVICE,
    'a.test.cjs': `const { simTest } = require('splitbrain/jest'); ${TEST}`,
    'b.test.mjs': `import { simTest } from 'splitbrain/jest'; ${TEST}`,
  });
  expect(shell('node api.mjs').stdout).toBe('wrong:\n');
  const { code, stderr } = shell('NODE_OPTIONS=--experimental-vm-modules jest --runInBand');
  expect(stderr).toMatch(/\b2 passed/);
  expect(code).toBe(0);
});
