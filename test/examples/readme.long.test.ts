import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { Workshop } from '../e2e/cli.ts';

const ROOT = join(import.meta.dirname, '../..');

/** The paragraphs of the failure that the snapshot keeps. */
const SHOWN = /^(?:✗| {2}Two| {4}first| {4}status| {4}- | {2}Reproduce)/;

/** Runs an example's test with `node --test` against one version of the server. */
function runExample(name: string, server: string) {
  const example = join(ROOT, 'examples', name);
  const project = new Workshop();
  onTestFinished(() => project.remove());
  mkdirSync(project.path('node_modules'));
  symlinkSync(ROOT, project.path('node_modules/splitbrain'));
  project.write('package.json', '{ "type": "module" }');
  cpSync(join(example, server), project.path('server.js'));
  // The time for shrinking depends on the timeout, which must not matter on a slow machine.
  const test = readFileSync(join(example, `${name}.test.js`), 'utf8');
  project.write(`${name}.test.js`, test.replace('seeds:', 'timeoutMs: 500_000, seeds:'));
  return project.shell(`'${process.execPath}' --test --test-reporter spec`, {
    env: { CI: 'true' },
  });
}

it('the test of the booking example finds the race', async () => {
  const { code, stdout } = runExample('booking', 'server.js');
  expect(code).toBe(1);
  const [failure] = /✗[^]*?Reproduce.*/.exec(stdout)!;
  // The command keeps the flag with which these tests count their work.
  const paragraphs = failure
    .replace(/ --require=\S+/, '')
    .replaceAll(/^ {2}/gm, '')
    .split('\n\n');
  const shown = paragraphs.filter((paragraph) => SHOWN.test(paragraph));
  await expect(`${shown.join('\n\n')}\n`).toMatchFileSnapshot('readme-failure.txt');
});

it('the test of the orders finds the order that a power loss erases', () => {
  const { code, stdout } = runExample('orders', 'server.js');
  expect([code, stdout]).toEqual([1, expect.stringContaining('the shop lost an accepted order')]);
});
