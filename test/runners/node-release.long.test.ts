// These depend on the Node.js release, so the release check repeats them on each.
import { afterAll, expect, it } from 'vitest';

import { Workshop } from '../e2e/cli.ts';
import {
  CHECK,
  cloneProject,
  FUZZ,
  HOOK_FAILURES,
  HOOKS,
  listCommands,
  listFailures,
} from './project.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

const IMPORT = "import { simTest } from 'splitbrain/node-test';";

it('prints a short node --test command that keeps the loader flags and works in a clone', () => {
  const files = {
    'setup.cjs': 'globalThis.limit = 2;',
    'a b.test.mjs': `${IMPORT} ${CHECK} check('fails (always)', () => globalThis.limit ?? 5);`,
  };
  const { stdout } = cloneProject(
    workshop,
    files,
  )('node -r "$PWD/setup.cjs" --test "a b.test.mjs"');
  const [reproduce, inspect] = listCommands(stdout);
  expect(reproduce).toBe(
    String.raw`SPLITBRAIN_SEED=1 node --require=./setup.cjs --test --test-name-pattern "fails \(always\)" "a b.test.mjs"`,
  );
  // The name of the folder has the trace hash.
  expect(listCommands(cloneProject(workshop, files)(reproduce!).stdout)).toContain(inspect!);
});

it('fuzz fails the same tests as node --test', () => {
  const shell = cloneProject(workshop, {
    'state.cjs': 'module.exports = {};',
    'a.test.mjs': `${IMPORT} import state from './state.cjs';
      import test, { describe, before as beforeAll, beforeEach } from 'node:test';
      describe('all', () => { ${HOOKS} });
      describe('off', { skip: true }, () => { throw new Error('evaluated'); });`,
  });
  expect(listFailures(shell('node --test a.test.mjs'))).toEqual(HOOK_FAILURES);
  expect(listFailures(shell(`${FUZZ} -j 0 a.test.mjs`))).toEqual(HOOK_FAILURES);
});

it('reports an exception in an imported CommonJS file once, as an error in that file', () => {
  const { code, stderr } = cloneProject(workshop, {
    'settings.cjs': "throw new Error('set DATA_DIR first');",
    'one.sim.mjs': "import './settings.cjs'; import 'splitbrain';",
  })('splitbrain run one.sim.mjs');
  expect(stderr.match(/.*set DATA_DIR first/g)).toEqual([
    expect.stringContaining('failed to load'),
  ]);
  expect(code).toBe(64);
});
