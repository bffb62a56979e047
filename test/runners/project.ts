import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { BIN, type CliResult, type Workshop } from '../e2e/cli.ts';
import { copyPackage } from './installed.ts';

const ROOT = dirname(dirname(BIN));
const PACKAGES = {
  splitbrain: '.',
  vitest: 'node_modules/vitest',
  expect: 'test/runners/node_modules/expect',
};
/** Shell functions replace `npx`, which starts slowly. */
const COMMANDS = `npx() { "$@"; }; node() { "$NODE" "$@"; }
splitbrain() { node "$BIN" "$@"; }
vitest() { node "$ROOT/node_modules/vitest/vitest.mjs" "$@"; }
jest() { node "$ROOT/test/runners/node_modules/jest/bin/jest.js" "$@"; }`;

export interface Shell {
  (line: string): CliResult;
  readonly folder: string;
}

/**
 * Makes later clones use a copy of the package. Vitest would transform all the code of a linked
 * checkout at every start.
 */
export function installPackage(workshop: Workshop): void {
  copyPackage(workshop.path('node_modules/splitbrain'));
  symlinkSync(join(ROOT, PACKAGES.vitest), workshop.path('node_modules/vitest'));
}

/** Writes a fresh clone of a project, at a new path with a space, and returns a shell in it. */
export function cloneProject(workshop: Workshop, files: Readonly<Record<string, string>>): Shell {
  const cwd = mkdtempSync(workshop.path('my project '));
  mkdirSync(join(cwd, 'node_modules'));
  for (const [name, path] of Object.entries(PACKAGES))
    if (!existsSync(workshop.path('node_modules', name)))
      symlinkSync(join(ROOT, path), join(cwd, 'node_modules', name));
  for (const [file, text] of Object.entries({ 'package.json': '{}', ...files }))
    writeFileSync(join(cwd, file), text);
  const installed = workshop.path('node_modules/splitbrain/bin/splitbrain.js');
  const env = {
    BIN: existsSync(installed) ? installed : BIN,
    PATH: process.env['PATH'],
    NODE: process.execPath,
    ROOT,
    CI: 'true',
    NO_COLOR: '1',
    SPLITBRAIN_PROGRESS: 'none',
  };
  const shell = (line: string): CliResult => {
    const { status, stdout, stderr } = spawnSync('bash', ['--norc', '-c', `${COMMANDS}\n${line}`], {
      cwd,
      env,
      encoding: 'utf8',
    });
    return { code: status, stdout, stderr };
  };
  return Object.assign(shell, { folder: cwd });
}

/** Returns the commands that follow a label in the output. */
export function listCommands(output: string, label = '\\w+'): string[] {
  const pattern = new RegExp(`^ +${label} {2,}((?:npx |SPLITBRAIN_SEED=).*)`, 'gm');
  return [...output.matchAll(pattern)].map(([, command]) => command!);
}

/** Defines `check(title, limit)`, a simTest that fails if `limit()` is below 3. */
export const CHECK = `
class Counter { count = 0; onStart() { this.count = 3; } }
const options = { nodes: { n: Counter }, seeds: 2, shrink: false };
const check = (title, limit) => simTest(title, options, async (sim) => {
  sim.always('within the limit', () => sim.nodes('n')[0].count <= limit());
  await sim.run('1s');
});
const sleep = () => new Promise((resolve) => setTimeout(resolve, 5));
`;

export const FUZZ = 'splitbrain fuzz --seeds 2 --no-state --no-shrink';

/** Returns the scenarios that failed, from the output of `fuzz` or of a test runner. */
export function listFailures({ stdout, stderr }: CliResult): string[] {
  const names = [...(stdout + stderr).matchAll(/✗ ([\w-]+)(?::| ›)/g)].map(([, name]) => name!);
  return [...new Set(names)].sort();
}

/** Blocks and hooks that every runner has. `beforeAll` and `state` must be defined. */
export const HOOKS = `${CHECK}
let limit = 0;
beforeAll(async () => { await sleep(); limit += 3; });
beforeEach(() => { state.limit = 5; });
check('once', () => (limit === 3 ? 3 : 0));
describe('outer', () => {
  beforeEach(async () => { await sleep(); state.limit -= 2; });
  check('same', () => state.limit);
  describe('inner', () => {
    beforeEach(() => { state.limit -= 1; });
    check('same', () => state.limit);
  });
});
describe('late', () => {
  beforeAll(() => { limit = 1; });
  check('一', () => limit);
  check('二', () => state.limit);
});
check('leak', () => limit);
describe.skip('skipped', () => { check('skipped', () => 0); });
test.todo('later');
`;
export const HOOK_FAILURES = ['leak', 'same-2', 'test'];
