import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { Workshop } from '../e2e/cli.ts';

const ROOT = join(import.meta.dirname, '../..');
const EXAMPLE = join(ROOT, 'examples/orders');
/** The paragraphs of the failure that the README shows. */
const SHOWN = /^(?:✗| {2}assertion failed| {2}Smallest| {2}Reproduce)/;

/** Runs the README's test with `node --test` against one version of the server. */
function runExample(server: string) {
  const project = new Workshop();
  onTestFinished(() => project.remove());
  mkdirSync(project.path('node_modules'));
  symlinkSync(ROOT, project.path('node_modules/splitbrain'));
  project.write('package.json', '{ "type": "module" }');
  cpSync(join(EXAMPLE, server), project.path('server.js'));
  // The time for shrinking depends on the timeout, which must not matter on a slow machine.
  const test = readFileSync(join(EXAMPLE, 'orders.test.js'), 'utf8');
  project.write('orders.test.js', test.replace('seeds:', 'timeoutMs: 500_000, seeds:'));
  return project.shell(`'${process.execPath}' --test --test-reporter spec`, {
    env: { CI: 'true' },
  });
}

it('the test in the README finds the lost order', async () => {
  const { code, stdout } = runExample('server.js');
  expect(code).toBe(1);
  const [failure] = /✗[^]*?Reproduce.*/.exec(stdout)!;
  const paragraphs = failure.replaceAll(/^ {2}/gm, '').split('\n\n');
  const shown = paragraphs.filter((paragraph) => SHOWN.test(paragraph));
  await expect(`${shown.join('\n\n')}\n`).toMatchFileSnapshot('readme-failure.txt');
});

it('the test in the README passes with the fixed server', () => {
  const { code, stdout } = runExample('fixed.js');
  expect(code, stdout).toBe(0);
});
