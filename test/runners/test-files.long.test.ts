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
  [0, 'other', `check('other', () => 0); describe.only('d', () => { ${PASSES} });`],
  [1, 'left open', `afterEach(async () => { throw new Error('left open'); }); ${PASSES}`],
  [2, 'plain', `test('plain', () => {}); ${PASSES}`],
  [2, 'rare', afterRun("sim.sometimes('rare', () => false);")],
  [64, 'bad body', `simTest('t', options, async () => { throw new Error('bad body'); });`],
  [64, 'real timers', afterRun('await sleep(); expect(1).toBe(2);')],
])('fuzz exits with %i and prints "%s"', async (code, text, source) => {
  const result = await run(
    cloneProject(workshop, { 'a.test.mjs': VITEST + CHECK + source }),
    `${FUZZ} -j 0 a.test.mjs`,
  );
  expect(result.stdout + result.stderr).toContain(text);
  expect(result.code).toBe(code);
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
