import { afterAll, expect, it } from 'vitest';

import { useCliProcess } from '../e2e/cli-process.ts';
import { Workshop } from '../e2e/cli.ts';
import {
  CHECK,
  cloneProject,
  FUZZ,
  HOOK_FAILURES,
  HOOKS,
  installPackage,
  listCommands,
  listFailures,
} from './project.ts';

const cli = useCliProcess();
let loadedFolder: string | undefined;

/** A test file declares its tests only when it is first imported. */
function run(project: { readonly folder: string }, line: string) {
  if (project.folder !== loadedFolder) cli.unload();
  loadedFolder = project.folder;
  return cli.run(project, line);
}

const workshop = new Workshop();
installPackage(workshop);
afterAll(() => {
  workshop.remove();
});

const VITEST = `import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { simTest } from 'splitbrain/vitest';`;
const ROWS = `
describe.each([{ max: 5 }, { max: 2 }])('$max', ({ max }) => { check('object', () => max); });
describe.each([[1, 1], [1, 2]])('%i', (a, b) => { check('array', () => a + b); });
describe.each\`
  a | b
  \${2} | \${2}
  \${0} | \${2}
\`('$a', ({ a, b }) => { check('table', () => a + b); });
simTest('expects', options, async (sim) => { await sim.run('1s'); expect(sim.nodes('n')).not.toHaveLength(1); });
simTest('equals', options, async (sim) => { await sim.run('1s'); expect([1]).toEqual([expect.any(Number)]); });`;
const FAILURES = [...HOOK_FAILURES, 'object-2', 'array', 'table-2', 'expects'];

it('fuzz fails the same tests as Vitest, and replay opens the run that Vitest saved', async () => {
  const shell = cloneProject(workshop, {
    'state.ts': 'export const state: object = {};',
    'a.test.ts': `${VITEST} import { state } from './state'; ${HOOKS} ${ROWS}
      describe.skipIf(true)('off', () => { check('off', () => 0); });
      describe.for([[1, 4]])('for', (row) => { check('for', () => row[1]); });
      describe('async', async () => { const max = declaredLater; await sleep(); check('same', () => max); });
      const declaredLater = 1;`,
  });
  const expected = [...FAILURES, 'same-3'].sort();
  expect(listFailures(shell('vitest run'))).toEqual(expected);
  expect((await run(shell, 'replay last-failed')).stdout).toMatch(/✗ same-3[^]*verified/);
  expect(listFailures(await run(shell, `${FUZZ} -j 1 a.test.ts`))).toEqual(expected);
});

it('fuzz fails the same tests as Jest', () => {
  const shell = cloneProject(workshop, {
    'package.json': '{ "jest": { "transform": {} } }',
    'state.js': 'module.exports = {};',
    'a.test.js': `const { simTest } = require('splitbrain/jest'); const state = require('./state'); ${HOOKS} ${ROWS}`,
  });
  expect(listFailures(shell('jest'))).toEqual(FAILURES.toSorted());
  expect(listFailures(shell(`${FUZZ} -j 0 a.test.js`))).toEqual(FAILURES.toSorted());
});

const PASSES = "check('passes', () => 5);";
const afterRun = (code: string): string =>
  `simTest('t', options, async (sim) => { await sim.run('1s'); ${code} });`;

it.each([
  [
    0,
    '2 passed, 0 failed',
    `let limit; beforeEach(() => { limit = 5; return () => { limit = 0; }; }); check('t', () => limit);`,
  ],
  [0, 'other', `check('other', () => 0); describe.only('d', () => { ${PASSES} });`],
  [1, 'left open', `afterEach(async () => { throw new Error('left open'); }); ${PASSES}`],
  [2, 'plain', `test('plain', () => {}); ${PASSES}`],
  [2, 'rare', afterRun("sim.sometimes('rare', () => false);")],
  [64, 'bad block', `${PASSES} describe('d', async () => { throw new Error('bad block'); });`],
  [64, 'bad hook', `${PASSES} beforeAll(() => { throw new Error('bad hook'); });`],
  [64, 'bad body', `simTest('t', options, async () => { throw new Error('bad body'); });`],
  [64, 'real timers', afterRun('await sleep(); expect(1).toBe(2);')],
  [64, 'expect.assertions', afterRun('expect.assertions(1);')],
])('fuzz exits with %i and prints "%s"', async (code, text, source) => {
  const result = await run(
    cloneProject(workshop, { 'a.test.mjs': VITEST + CHECK + source }),
    `${FUZZ} -j 0 a.test.mjs`,
  );
  expect(result.stdout + result.stderr).toContain(text);
  expect(result.code).toBe(code);
});

it('names every feature that needs the runner, but still opens a run that the runner saved', async () => {
  const shell = cloneProject(workshop, {
    'vitest.config.mjs': "export default { test: { setupFiles: ['./setup.mjs'] } };",
    'setup.mjs': '',
    'a.test.mjs': `${VITEST} ${CHECK}
      vi.mock('./setup.mjs'); afterAll(() => {}); beforeEach(({ task }) => {}); test.extend({});
      describe.each([1, 2])('%i', (max) => { beforeEach(() => { process.env.MAX = max; }); check('t', () => max); });
      simTest('varies', options, (sim) => sim.run(sim.seed + 's'));`,
  });
  const { code, stderr } = await run(shell, `${FUZZ} a.test.mjs`);
  for (const feature of [
    'setupFiles',
    'vi.mock',
    'afterAll',
    'parameter of beforeEach',
    'test.extend',
    'process.env.MAX',
    'depend on the seed',
  ])
    expect(stderr).toContain(feature);
  expect(code).toBe(64);
  const [inspect] = listCommands(shell('vitest run').stderr, 'Inspect');
  expect(shell(inspect!).code).toBe(0);
});

it('gives a test the variables of its runner, and no other scenario', () => {
  const shell = cloneProject(workshop, {
    'env.cjs': `const read = () => Object.entries(process.env).filter(([key]) => !/^(_|TZ|SHLVL|VITEST_WORKER_ID|SPLITBRAIN.*)$/.test(key)).sort().join();
      module.exports = { read, atLoad: read() };
      const fs = require('fs');
      if (!fs.existsSync('real')) fs.writeFileSync('real', read());
      module.exports.real = fs.readFileSync('real', 'utf8');`,
    'a.test.mjs': `import env from './env.cjs'; import { simTest } from 'splitbrain/node-test'; ${CHECK} check('same', () => (env.atLoad === env.real && env.read() === env.real ? 3 : 0));`,
    'b.sim.mjs': `import env from './env.cjs'; import { simulation } from 'splitbrain';
      export default simulation({ name: 'plain', nodes: { n: class { onStart() {} } }, faults: [],
        always: { clean: () => !/NODE_ENV|NODE_TEST/.test(env.atLoad + env.read()) } });`,
  });
  for (const line of ['node --test', `${FUZZ} -j 0 a.test.mjs b.sim.mjs`]) {
    const { code, stdout, stderr } = shell(line);
    expect(code, stdout + stderr).toBe(0);
  }
});

it('refuses the variables that only the runner can set', async () => {
  const project = cloneProject(workshop, {
    'package.json': '{ "scripts": { "test": "LIMIT=2 UNUSED=1 vitest --mode ci" } }',
    'vitest.config.mjs':
      "process.env.SIZE = '1'; export default { test: { environment: 'jsdom' } };",
    '.env.test': 'VITE_MAX=1',
    'limit.mjs':
      'export default import.meta.env?.MODE ?? process.env.LIMIT ?? process.env.VITE_MAX;',
    'a.test.mjs': `import './limit.mjs'; ${VITEST} ${CHECK} ${PASSES}`,
  });
  const { code, stderr } = await run(project, `${FUZZ} a.test.mjs`);
  for (const cause of ['LIMIT', '--mode', 'SIZE', 'jsdom', 'VITE_MAX', 'import.meta.env'])
    expect(stderr).toContain(cause);
  expect(stderr).not.toContain('UNUSED');
  expect(code).toBe(64);
});

it('passes the assertions of a body after a crash only if it has run them', async () => {
  const shell = cloneProject(workshop, {
    'a.test.mjs': `${VITEST} class Broken { onStart() { throw new Error('crash'); } }
      simTest('t', { nodes: { n: Broken } }, async (sim) => { await sim.run('1s'); expect(1).toBe(2); });`,
  });
  const print = async (flags: string) =>
    (await run(shell, `run a.test.mjs --no-files --json ${flags}`)).stdout;
  expect(await print('')).toMatch(/"expectations",[^}]*"inconclusive"/);
  expect(await print('--set runToEnd=true')).toMatch(/"expectations",[^}]*"violated"/);
});
