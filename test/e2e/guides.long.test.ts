import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { requireBuild } from './cli.ts';
import { IS_FULL_RUN } from '../support/full-run.ts';
import { sampleTests } from '../support/sample-tests.ts';

sampleTests(1);

const ROOT = join(import.meta.dirname, '../..');

let folder = '';
/** Creates an empty project in which splitbrain is installed. */
beforeEach(() => {
  requireBuild();
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-guide-'));
  const packages = join(folder, 'node_modules');
  const installed = join(packages, 'splitbrain');
  mkdirSync(join(packages, '.bin'), { recursive: true });
  for (const part of [
    'bin',
    'claims',
    'dist',
    'docs',
    'examples',
    'scenarios',
    'templates',
    'package.json',
  ])
    cpSync(join(ROOT, part), join(installed, part), { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{ "devDependencies": { "splitbrain": "*" } }');
  symlinkSync('../splitbrain/bin/splitbrain.js', join(packages, '.bin/splitbrain'));
});
afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** Returns the shell commands of a guide, in order. */
function commandsOf(page: string): string[] {
  const text = readFileSync(join(ROOT, 'docs/guides', page), 'utf8');
  return [...text.matchAll(/```sh\n([^]*?)```/g)]
    .flatMap(([, block]) => block!.trim().split('\n'))
    .map((line) => line.replace(/\s{2,}#.*/, ''))
    .filter((line) => !/^npm install|--open/.test(line));
}

/** Starting npm takes as long as many of the commands. */
const withoutNpx = (command: string): string =>
  IS_FULL_RUN ? command : command.replace('npx ', 'node_modules/.bin/');

/** Runs the commands of a guide, and returns their output. An exit code above 1 fails the test. */
function follow(page: string): { readonly command: string; readonly code: number; text: string }[] {
  const env: NodeJS.ProcessEnv = { ...process.env, NO_COLOR: '1', npm_config_offline: 'true' };
  // Otherwise node:test would treat the nested test run as its own child.
  delete env['NODE_TEST_CONTEXT'];
  return commandsOf(page).map((command) => {
    const { status, stdout, stderr } = spawnSync('bash', ['--norc', '-c', withoutNpx(command)], {
      cwd: folder,
      env,
      encoding: 'utf8',
      maxBuffer: 1 << 28,
    });
    expect([0, 1], `${command}\n${stdout}\n${stderr}`).toContain(status);
    return { command, code: status!, text: stdout };
  });
}

it('the guide for a single service finds and fixes a bug, and the CI guide continues from there', () => {
  const steps = follow('single-service.md');
  const searches = steps.filter(({ command }) => command === 'npx splitbrain fuzz');
  expect(searches.map(({ code }) => code)).toEqual([1, 0]);
  expect(searches[0]!.text).toContain('Lost element');
  expect(searches[0]!.text).toMatch(/cut power to shop/);
  expect(steps.filter(({ command }) => command.startsWith('cp')).map(({ code }) => code)).toEqual([
    0, 0, 0,
  ]);
  const runnerSteps = steps.slice(-2);
  expect(runnerSteps[1]!.command).toContain('node --test');
  const suite = [...runnerSteps, ...follow('ci.md')];
  expect(suite.map(({ command, code }) => `${String(code)} ${command}`)).toEqual(
    suite.map(({ command }) => `0 ${command}`),
  );
});

it('the custom protocol guide finds the planted bugs', () => {
  const steps = follow('../reference/custom-protocols.md');
  const codeOf = (words: string): number =>
    steps.find(({ command }) => command.includes(words))!.code;
  expect(codeOf('fuzz seats.sim.ts --seeds')).toBe(0);
  expect(codeOf('fuzz seats.sim.ts:hasty')).toBe(1);
  expect(codeOf('mutants seats.sim.ts')).toBe(0);
  expect(codeOf('fuzz ballot.ts:forgetful')).toBe(1);
});

it('the adapter guide writes an example that passes its suite', () => {
  const [init, fuzz] = follow('adapters.md');
  expect(init!.text).toContain(fuzz!.command.replace(/ --seeds.*/, ''));
  expect(fuzz).toMatchObject({ code: 0, text: expect.stringContaining('my-log') });
});

it('the history guide checks a correct and a faulty recording', () => {
  const steps = follow('check-history.md');
  const codeOf = (words: string): number =>
    steps.find(({ command }) => command.includes(words))!.code;
  expect(codeOf('check right.jsonl')).toBe(0);
  expect(codeOf('check late.jsonl')).toBe(1);
  expect(steps.map(({ text }) => text).join('\n')).toContain('no valid order');
});

it('the guide for changing a rule finds, shrinks and reports a public Raft bug', () => {
  const [, fuzz, , report, run] = follow('change-a-rule.md');
  expect(fuzz!.text).toContain('vote-denied: liveness');
  expect(readFileSync(join(folder, 'deadlock.yaml'), 'utf8')).toContain('raft-vote-denied.mjs');
  expect(report!.text).toContain('.html');
  expect(run!.code).toBe(0);
});
