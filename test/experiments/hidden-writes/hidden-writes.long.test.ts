// Stored data that no read shows: lost work fails, and the record of a retry or a refusal does not.
import { expect, test } from 'vitest';

import { cliIn } from '../../e2e/cli.ts';
import { ROOT } from '../../renaming/verdicts.ts';

const FILE = 'test/experiments/hidden-writes/hidden-writes.sim.js';
const request = { route: 'POST /orders', nth: 1 };
const RACE = {
  check: 'requests-linearizable',
  requests: [request, request],
  pauseAt: { from: 'api', call: '*', nth: 1 },
};

function lose(call: string, fault = 'lose-request'): object {
  const at = { from: 'api', call: `${call}*`, nth: 1 };
  return { check: 'requests-atomic', request, fault, at };
}

/** Runs an experiment, and returns the output. */
async function expectExitCode(
  name: string,
  experiment: object,
  expected: number,
  ...settings: string[]
): Promise<string> {
  const options = [`experiment=${JSON.stringify(experiment)}`, ...settings];
  const args = ['run', `${FILE}:${name}`, '--seed', '1', '--no-files'];
  const set = options.flatMap((option) => ['--set', option]);
  const { code, stdout, stderr } = await cliIn(ROOT, [...args, ...set]);
  expect(code, stdout + stderr).toBe(expected);
  return stdout;
}

function fuzz(name: string, experiment: object) {
  const options = '--seeds 1 -j 0 --no-state --no-files --no-shrink --verify-determinism 0';
  const set = ['--set', `experiment=${JSON.stringify(experiment)}`];
  return cliIn(ROOT, ['fuzz', `${FILE}:${name}`, ...options.split(' '), ...set]);
}

test('a lost increment fails until it is accepted', async () => {
  const entries = "['POST /orders after a fault (lost write): sold in redis']";
  expect(await expectExitCode('work-increment', lose('INCR'), 1)).toContain(entries);
  await expectExitCode('work-increment', lose('INCR'), 0, `acceptedDifferences=${entries}`);
});

test.for([
  ['slow-retry', 'LSET'],
  ['cache', 'SET latest'],
] as const)('%s loses nothing for good', async ([name, call]) => {
  await expectExitCode(`work-${name}`, lose(call), 0);
});

test('a refusal that only stores a status is a note', async () => {
  expect(await expectExitCode('refusal-status', RACE, 0)).toContain('Note');
});

test('a refusal that is charged fails beside the deciding run', async () => {
  const report = await expectExitCode('refusal-charged', RACE, 1);
  expect(report).toMatch(/(first|second) alone/);
  expect(report).not.toContain('first, then second');
});

test('fuzz prints the one line that accepts a repeated write', async () => {
  const experiment = lose('RPUSH', 'lose-response');
  const entries = "['POST /orders after a fault (repeated effect): log in redis']";
  const { code, stdout } = await fuzz('halves-twice', experiment);
  expect(code).toBe(1);
  expect(stdout.match(/(?<=acceptedDifferences: ).*/g)).toEqual([entries]);
});

test('a fault may leave a write that a refused request makes too', async () => {
  await expectExitCode('halves-traced', lose('RPUSH', 'kill'), 0);
});

const COOKIES = Object.entries({ session: 1, fixed: 0 });

test.for(COOKIES)('with a cookie jar, %s exits with %i', async ([name, code]) => {
  await expectExitCode(`cookie-${name}`, lose('*SET*order', 'kill'), code);
});
