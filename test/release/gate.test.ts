import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { getStatus } from '../../tools/release/run-tests.mjs';
import { runSteps, summarize } from '../../tools/release/steps.mjs';
import { isInstalled } from '../../tools/test/installed-packages.mjs';
import { NoBinaryError } from '../../tools/test/node-binaries.mjs';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-gate-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

function write(file: string, content: unknown): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), JSON.stringify(content));
}

const FILE = { file: 'a', passed: 3, failures: [], skips: ['no server'] };

it.for([
  ['nothing', () => undefined, '1 passed, 0 failed, 0 skipped', 0],
  ['tests', () => ({ files: [FILE, FILE] }), '6 passed, 0 failed, 2 skipped', 0],
  ['a known miss', () => ({ status: 'missed' }), '0 passed, 0 failed, 1 skipped', 0],
  ['no verdict', () => ({ status: 'inconclusive' }), '0 passed, 0 failed, 1 skipped', 2],
  [
    'a missing program',
    () => Promise.reject(new NoBinaryError()),
    '0 passed, 0 failed, 1 skipped',
    2,
  ],
  ['an error', () => Promise.reject(new Error()), '0 passed, 1 failed, 0 skipped', 1],
  [
    'an unhandled error',
    () => ({ status: 'failed', files: [FILE] }),
    '3 passed, 1 failed, 1 skipped',
    1,
  ],
  [
    'failed tests',
    () => ({ status: 'failed', files: [{ ...FILE, failures: ['x', 'y'] }] }),
    '3 passed, 2 failed, 1 skipped',
    1,
  ],
])('sums up a step that ends with %s', async ([, run, lastLine, code]) => {
  const results = await runSteps([{ name: 'a/b', run }], { folder, jobs: 1, print: String });
  const { lines, exitCode } = summarize(results, 1);
  expect([lines.at(-1), exitCode]).toEqual([lastLine, code]);
});

it('passes a step of tests only if Vitest succeeded and a test ran', () => {
  expect(getStatus(true, [FILE])).toBe('passed');
  expect(getStatus(false, [FILE])).toBe('failed');
  expect(getStatus(true, [])).toBe('failed');
  expect(getStatus(true, [{ ...FILE, passed: 0 }])).toBe('skipped');
});

it('runs as many steps together as it may, and a measurement alone', async () => {
  let running = 0;
  const counts = [];
  async function run() {
    counts.push((running += 1));
    await setImmediate();
    running -= 1;
  }
  const steps = [...'abcdef'].map((name) => ({ name, run, runsAlone: name === 'd' }));
  await runSteps(steps, { folder, jobs: 2, print: String });
  expect(Math.max(...counts)).toBe(2);
  expect(counts.slice(3)).toEqual([1, 1, 2]);
});

it('installs packages again unless exactly the locked ones are there', () => {
  const manifest = { dependencies: { a: '1' } };
  const a = { 'node_modules/a': { version: '1' } };
  const check = (installed, wanted = manifest) => {
    write('package.json', wanted);
    write('node_modules/.package-lock.json', { packages: installed });
    return isInstalled(folder);
  };
  write('package-lock.json', { packages: { '': manifest, ...a, other: { optional: true } } });
  expect(isInstalled(folder), 'before an installation').toBe(false);
  expect(check(a), 'a deleted package').toBe(false);
  for (const name of ['a', 'b']) write(`node_modules/${name}/package.json`, {});
  expect(check(a)).toBe(true);
  expect(check({}), 'a missing package').toBe(false);
  expect(check({ 'node_modules/a': { version: '2' } }), 'another version').toBe(false);
  expect(check({ ...a, 'node_modules/b': { version: '1' } }), 'an extra package').toBe(false);
  expect(check(a, { dependencies: { a: '2' } }), 'an outdated lockfile').toBe(false);
});
