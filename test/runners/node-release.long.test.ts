// These depend on the Node.js release, so the release check repeats them on each.
import { afterAll, expect, it } from 'vitest';

import { Workshop } from '../e2e/cli.ts';
import { CHECK, cloneProject, listCommands } from './project.ts';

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
