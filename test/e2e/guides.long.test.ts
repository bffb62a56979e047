import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { copyPackage } from '../runners/installed.ts';
import { requireBuild } from './cli.ts';

const ROOT = join(import.meta.dirname, '../..');

let folder = '';
/** Creates an empty project in which splitbrain is installed. */
beforeEach(() => {
  requireBuild();
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-guide-'));
  const packages = join(folder, 'node_modules');
  mkdirSync(join(packages, '.bin'), { recursive: true });
  copyPackage(join(packages, 'splitbrain'));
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

/** The default of `fuzz --seeds`. */
const DEFAULT_SEEDS = 100;
const SHRINK_RUNS = 5;

/**
 * Drops `npx`, which takes as long to start as many of the commands. A campaign runs without
 * workers, with little shrinking, and in the gate only its first `seeds`.
 */
function shorten(command: string, seeds: number): string {
  const written = Number(/--seeds (?:1\.\.)?(\d+)/.exec(command)?.[1] ?? DEFAULT_SEEDS);
  const count = Math.min(seeds, written);
  return command
    .replace(/ --seeds \S+/, '')
    .replace('splitbrain fuzz', `$& --seeds ${count} -j 0`)
    .replace(/splitbrain fuzz(?!.*--no-shrink)/, `$& --shrink-runs ${SHRINK_RUNS}`)
    .replace('splitbrain shrink', `$& --runs ${SHRINK_RUNS}`)
    .replace('splitbrain mutants', '$& -j 0')
    .replace('node --test', `SPLITBRAIN_SEEDS=${2} $&`)
    .replace('npx ', 'node_modules/.bin/');
}

/** Runs the commands of a guide, and returns their output. An exit code above 1 fails the test. */
function follow(
  page: string,
  seeds = 2,
): { readonly command: string; readonly code: number; text: string }[] {
  const env: NodeJS.ProcessEnv = { ...process.env, NO_COLOR: '1', npm_config_offline: 'true' };
  // Otherwise node:test would treat the nested test run as its own child.
  delete env['NODE_TEST_CONTEXT'];
  return commandsOf(page).map((command) => {
    const { status, stdout, stderr } = spawnSync(
      'bash',
      ['--norc', '-c', shorten(command, seeds)],
      {
        cwd: folder,
        env,
        encoding: 'utf8',
        maxBuffer: 1 << 28,
      },
    );
    expect([0, 1], `${command}\n${stdout}\n${stderr}`).toContain(status);
    return { command, code: status!, text: stdout };
  });
}

it('the guide for a single service finds and fixes a bug, and the CI guide continues from there', () => {
  const steps = follow('single-service.md', 12);
  const searches = steps.filter(({ command }) => command === 'npx splitbrain fuzz');
  expect(searches.map(({ code }) => code)).toEqual([1, 0]);
  expect(searches[0]!.text).toContain('Lost element');
  expect(searches[0]!.text).toMatch(/cut power to shop/);
  expect(steps.filter(({ command }) => command.startsWith('cp')).map(({ code }) => code)).toEqual([
    0, 0, 0,
  ]);
  const suite = follow('ci.md');
  expect(suite.map(({ command, code }) => `${String(code)} ${command}`)).toEqual(
    suite.map(({ command }) => `0 ${command}`),
  );
});

it('the guide to services finds a race and a dropped request, and its invariant a lost booking', () => {
  const findExample = (page: string, start: string): string =>
    new RegExp(`\`\`\`js\n(${start}[^]*?)\`\`\``).exec(
      readFileSync(join(ROOT, 'docs/guides', page), 'utf8'),
    )![1]!;
  const simulation = findExample('services.md', 'import . simulation');
  writeFileSync(join(folder, 'splitbrain.sim.js'), simulation);
  const steps = follow('services.md', 16);
  expect(steps.map(({ code }) => code)).toEqual([0, 0, 1, 0, 1]);
  expect(steps[2]!.text).toContain('booking: requests-linearizable');
  expect(steps.at(-1)!.text).toContain('booking: graceful-shutdown');

  const invariants = findExample('invariants.md', 'invariants:');
  writeFileSync(
    join(folder, 'splitbrain.sim.js'),
    `import assert from 'node:assert/strict';\n${simulation.replace('faults:', () => `${invariants}faults:`)}`,
  );
  expect(follow('invariants.md', 20)[0]!.text).toContain('booking: no seat is sold twice');
});

it('the custom protocol guide finds the planted bugs', () => {
  const steps = follow('../reference/custom-protocols.md', 10);
  const codeOf = (words: string): number =>
    steps.find(({ command }) => command.includes(words))!.code;
  expect(codeOf('fuzz seats.sim.ts --seeds')).toBe(0);
  expect(codeOf('fuzz seats.sim.ts:hasty')).toBe(1);
  expect(codeOf('mutants seats.sim.ts')).toBe(0);
  expect(codeOf('fuzz ballot.ts:forgetful')).toBe(1);
});

it('the adapter guide writes an example that passes its suite', () => {
  const [init, fuzz] = follow('adapters.md', 1);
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
  const [, fuzz, , report, run] = follow('change-a-rule.md', 24);
  expect(fuzz!.text).toContain('vote-denied: liveness');
  expect(readFileSync(join(folder, 'deadlock.yaml'), 'utf8')).toContain('raft-vote-denied.mjs');
  expect(report!.text).toContain('.html');
  expect(run!.code).toBe(0);
});
