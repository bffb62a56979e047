import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { checkAuditReports } from '../../tools/release/audit.mjs';
import { checkBug } from '../../tools/release/bug-steps.mjs';
import { createStepHasher } from '../../tools/release/inputs.mjs';
import { runSteps, summarize } from '../../tools/release/progress.mjs';
import { checkRace } from '../../tools/release/race-steps.mjs';
import { runWithSeed } from '../../tools/release/soak-steps.mjs';
import { listReleaseFiles, listSoakFiles } from '../../tools/release/test-files.mjs';
import { checkTestReport } from '../../tools/release/test-steps.mjs';

const PASSED = { verdict: 'passed', runs: 10, inconclusive: 0, failures: [], reasons: [] };

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-release-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

it('resumes with the steps that have not passed, and succeeds only when all ran with their current inputs', async () => {
  const calls: string[] = [];
  const steps = ['a', 'b', 'c'].map((name) => ({
    name,
    run() {
      if (calls.push(name) === 2) throw new Error('broken');
    },
  }));
  const run = async (names: string, key: string) => {
    for (const step of steps) step.key = key;
    const options = { folder, jobs: 1, print: String };
    await runSteps(
      steps.filter(({ name }) => names.includes(name)),
      options,
    );
    return summarize(steps, options).exitCode;
  };
  expect([await run('ab', 'old'), await run('ab', 'old')]).toEqual([1, 2]);
  expect([await run('ac', 'new'), await run('abc', 'new')]).toEqual([2, 0]);
  expect(calls).toEqual(['a', 'b', 'b', 'c', 'a', 'b']);
});

it('runs as many steps together as it may, and a measurement alone', async () => {
  const running = new Set();
  const seen: string[] = [];
  const steps = ['a', 'b', 'c', 'M', 'd'].map((name) => ({
    name,
    runsAlone: name === 'M',
    async run() {
      seen.push([...running.add(name)].join(''));
      await new Promise(setImmediate);
      running.delete(name);
    },
  }));
  await runSteps(steps, { folder, jobs: 2, print: String });
  expect(seen).toEqual(['a', 'ab', 'bc', 'M', 'd']);
});

it('changes the key of a step with its own files and settings, and with nothing else', () => {
  const git = (line: string) =>
    execFileSync('git', line.split(' '), { cwd: folder, stdio: 'ignore' });
  writeFileSync(join(folder, 'tracked'), '0');
  for (const line of [
    'init',
    'add .',
    '-c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -m a',
  ])
    git(line);
  const hash = (settings) => createStepHasher(folder)({ inputs: [['.', ':!other']], settings });
  const keys = ['tracked', 'tracked', 'new', 'new'].map((file, index) => {
    writeFileSync(join(folder, file), String(index));
    return hash();
  });
  expect(new Set([...keys, hash('a seed')]).size).toBe(5);
  writeFileSync(join(folder, 'other'), '');
  git('add .');
  expect(hash()).toBe(keys.at(-1));
  expect(() => createStepHasher(folder)({ inputs: [['renamed']] })).toThrow('renamed');
});

it.each([
  ['missed', 0],
  ['skipped', 2],
  ['inconclusive', 2],
])('does not count a %s step as passed', async (status, exitCode) => {
  const steps = [{ name: 'a', run: () => ({ status }) }];
  await runSteps(steps, { folder, jobs: 1, print: String });
  expect(summarize(steps, { folder })).toEqual({
    lines: [expect.any(String), expect.stringMatching(new RegExp(` 0 passed.* 1 ${status}`))],
    exitCode,
  });
});

it('lists a known false alarm as a miss, and fails for any other', () => {
  const check = (name, property) =>
    checkRace({ name, variant: 'fixed', verdict: 'violated', buckets: [{ property }] });
  expect(check('librechat-credits', 'requests-atomic').status).toBe('missed');
  expect(() => check('librechat-credits', 'no-exceptions')).toThrow('no-exceptions');
  expect(() => check('dust-action', 'requests-atomic')).toThrow('requests-atomic');
});

it('fails for an advisory of a bundled package, and never passes without a report', () => {
  const report = { vulnerabilities: { eslint: {} } };
  expect(checkAuditReports([report], ['yaml']).status).toBeUndefined();
  expect(() => checkAuditReports([report], ['eslint'])).toThrow('eslint');
  expect(checkAuditReports([{ statusCode: 405 }], ['yaml']).status).toBe('skipped');
  expect(() => checkAuditReports([{ statusCode: 503 }], ['yaml'])).toThrow('network');
});

it('fails for a missed bug, and for an untraced failure or an error of its fixed release', () => {
  const check = (fixed, failingRun = '1') =>
    checkBug({ run: '1' }, { failingRun, fixed: fixed && { ...PASSED, ...fixed } });
  expect(checkBug(null, { failingRun: null, fixed: null }).status).toBe('missed');
  expect(check({ failures: [{ explanation: 'another bug' }] }).notes).toEqual([]);
  expect(() => check(null, null)).toThrow('found');
  expect(() => check({ failures: [{ explanation: null, sentence: 'hangs' }] })).toThrow('hangs');
  expect(() => check({ divergences: 1 })).toThrow('divergences');
});

it('counts a race as found only if its own property fails', () => {
  const check = (name, property) =>
    checkRace({
      name,
      variant: 'buggy',
      verdict: 'violated',
      buckets: [{ property, seed: '1.e99' }],
    });
  expect(check('logto-cache', 'requests-linearizable').notes[0]).toContain('1.e99');
  expect(() => check('logto-cache', 'requests-atomic')).toThrow('requests-linearizable');
  expect(() => check('unlisted', 'requests-atomic')).toThrow('finds.json');
});

it.each([
  { verdict: 'inconclusive', inconclusive: 10 },
  { verdict: 'inconclusive' },
  { verdict: 'violated', inconclusive: 9, failures: [{ explanation: 'another bug' }] },
  { runs: 0 },
])('passes no step whose campaign has %j', (campaign) => {
  const fixed = { ...PASSED, ...campaign };
  expect(checkBug({ run: '1' }, { failingRun: '1', fixed }).status).toBe('inconclusive');
  expect(() =>
    checkRace({ ...fixed, name: 'dust-action', variant: 'fixed', buckets: [] }),
  ).toThrow();
});

it('passes a step of tests only if each file ran one, and adds up the tests', async () => {
  const reports = [[['passed', 'skipped']], [['passed'], ['skipped']], [], [['passed', 'failed']]];
  const toFile = (statuses) => ({ assertionResults: statuses.map((status) => ({ status })) });
  const results = reports.map((files) => checkTestReport({ testResults: files.map(toFile) }));
  expect(results.map(({ status }) => status)).toEqual(['passed', 'skipped', 'skipped', 'failed']);
  const steps = results.map((result, index) => ({ name: String(index), run: () => result }));
  await runSteps(steps, { folder, jobs: 1, print: String });
  const { lines } = summarize(steps, { folder, countsTests: true });
  expect(lines.at(-2).match(/\d+/g)).toEqual(['3', '1', '2']);
});

it('soaks the files that say so, and those that generate their cases, also through a helper', () => {
  const files = listSoakFiles();
  expect(files).toContain('test/conformance/redis/redis-real.release.test.ts');
  expect(files).toContain('test/sim/engine/clock.test.ts');
  expect(files).toContain('test/protocols/replication/mutants.long.test.ts');
  expect(files).not.toContain('test/release/hosts.test.ts');
  expect(listReleaseFiles()).toContain('test/e2e/measured-pages.release.test.ts');
  expect(files.filter((file) => listReleaseFiles().includes(file))).toEqual([]);
});

it('keeps the seed of a soak until it passes, even after an interruption', async () => {
  const seeds = [];
  const attempt = (status) =>
    runWithSeed(join(folder, 'seed'), (seed) => {
      seeds.push(seed);
      if (status === undefined) throw new Error('interrupted');
      return status === 'passed';
    });
  await expect(attempt()).rejects.toThrow('interrupted');
  await attempt('failed');
  expect(readdirSync(folder)).toEqual(['seed']);
  await attempt('passed');
  expect(seeds).toEqual([seeds[0], seeds[0], seeds[0]]);
  expect(readdirSync(folder)).toEqual([]);
});
