// The files of tools/compat/record-old-names.mjs have what version 2 of the formats has changed.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';

import { listStoredRuns, readPacked, writeFiles } from '../../tools/compat/records.mjs';
import { cliIn, requireBuild, withoutThreads } from '../e2e/cli.ts';

const FILES = readPacked<Record<string, string>>('.', 'old-names');
const OLD_NAMES = /services-return|faults-bite|requests-end|failing-names|judgeBelief/;
const FUZZ = '--seeds 1..4 -j 0 --no-shrink';

requireBuild();
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-old-names-'));
beforeEach(() => void writeFiles(folder, FILES));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
const write = (file: string, text: string): void => writeFileSync(join(folder, file), text);
const cli = (command: string) => cliIn(folder, command.split(' '), { run: withoutThreads });
const findRun = (name: string): string => listStoredRuns(folder).find((run) => run.includes(name))!;

async function json(command: string) {
  const { code, stdout, stderr } = await cli(`${command} --json`);
  expect(code, stderr).toBeLessThan(64);
  return { code, stdout, stderr, ...JSON.parse(stdout) };
}

it('replays a run with a renamed fault', async () => {
  expect(read(`${findRun('locked')}/schedule.json`)).toContain('failing-names');
  const { runs, stderr } = await json(`replay ${findRun('locked')}`);
  expect(runs[0].faults.map(({ kind }) => kind)).toEqual(['dns-failure', 'kill']);
  expect(runs[0].properties).toContainEqual(
    expect.objectContaining({ name: 'service-recovers', verdict: 'violated' }),
  );
  expect(stderr).not.toMatch(/edited|changed/);
});

it('keeps the clients of a run, an entry and a result idle', async () => {
  for (const run of [findRun('idle'), 'corpus/idle.yaml'])
    expect((await json(`replay ${run}`)).runs[0].operations).not.toHaveProperty('write');
  expect((await json('merge idle.json')).subjects[0].document.script).toEqual([]);
  expect((await json('run idle.yaml --seed 8 --no-files')).runs[0].operations).toHaveProperty(
    'write',
  );
});

it('verifies a corpus, and changes no file', async () => {
  expect(read('corpus/locked.expect.json')).toContain('"signature": "services-return');
  const { entries, stdout } = await json('corpus verify');
  expect(entries.map(({ status }) => status)).toEqual(Array(3).fill('still failing'));
  // An old name in a copy of the source would look like a changed setting.
  expect(stdout).not.toMatch(/checkBelief|dns-failure|services-return|failing-names/);
  await json('merge locked.json');
  await json(`replay ${findRun('idle')}`);
  for (const [file, text] of Object.entries(FILES)) expect(read(file), file).toBe(text);
});

it('keeps the clients idle when it updates an entry', async () => {
  write('corpus/idle.yaml', FILES['corpus/idle.yaml']!.replace('bug: double-vote\n', ''));
  await json('corpus verify --update --effort 0.01');
  expect(JSON.parse(read('corpus/idle.expect.json'))).toMatchObject({
    format: 'splitbrain-corpus/3',
    expected: 'holds',
  });
  expect(read('corpus/idle.yaml')).toContain('script: []');
});

it.each([
  ['an identity', {}],
  ['only a signature', { violations: undefined, otherViolations: undefined }],
])('accepts a known failure with an old name and %s', async (_, change) => {
  const file = 'corpus/locked.expect.json';
  write(file, JSON.stringify({ ...JSON.parse(read(file)), ...change }));
  const { failed, knownFailures } = await json(
    `fuzz locked.yaml ${FUZZ} --no-state --known corpus`,
  );
  expect(failed).toBe(0);
  expect(knownFailures.map(({ property }) => property)).toContain('service-recovers');
});

it.each([
  ['locked', 'locked.yaml --metrics --set checks=false'],
  ['known', 'locked.yaml belief.yaml --known corpus --set checks=false'],
  ['raft', 'raft'],
])('resumes the campaign %s, and merges its shard with a new one', async (name, options) => {
  const old = JSON.parse(read(`${name}.json`));
  const fuzz = `fuzz ${options} ${FUZZ}`;
  const resumed = await json(`${fuzz} --shard 1/2 --state ${name}.jsonl --resume`);
  expect(resumed).toMatchObject({ resumedSeeds: 2, seeds: old.seeds, failed: old.failed });
  write('new.json', (await json(`${fuzz} --shard 2/2 --no-state`)).stdout);
  const merged = await json(`merge ${name}.json new.json`);
  expect(merged).toMatchObject({ format: 'splitbrain-fuzz/2', seeds: 2 * old.seeds, missing: [] });
  expect(merged.buckets).toHaveLength(old.buckets.length);
  expect(resumed.stdout + merged.stdout).not.toMatch(OLD_NAMES);
});

it('does not resume an old campaign whose scenario has changed', async () => {
  write('belief.yaml', FILES['belief.yaml']!.replace('ttl: 1s', 'ttl: 900ms'));
  const { code, stderr } = await cli(
    `fuzz locked.yaml belief.yaml --known corpus --set checks=false ${FUZZ} --shard 1/2 --state known.jsonl --resume`,
  );
  expect(code).toBe(64);
  expect(stderr).toContain('(belief has changed)');
});

it.each([
  ['corpus/idle.expect.json', 'corpus list'],
  ['raft.json', 'merge raft.json'],
  ['raft.json', 'report raft.json'],
  ['raft.jsonl', `fuzz raft ${FUZZ} --shard 1/2 --state raft.jsonl --resume`],
  ['run.json', 'replay'],
])('refuses a newer %s in `%s`', async (name, command) => {
  const file = name === 'run.json' ? `${findRun('idle')}/run.json` : name;
  const newer = read(file)
    .replace(/(splitbrain-\w+)\/1/, '$1/4')
    .replace('"scenarioFile"', '"format": "splitbrain-run/4", $&');
  write(file, newer);
  const { code, stderr } = await cli(name === 'run.json' ? `${command} ${file}` : command);
  expect(code).toBe(64);
  expect(stderr).toMatch(/\/4.*\/[23].*newer splitbrain/);
  expect(read(file)).toBe(newer);
});
