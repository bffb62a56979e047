// Stored data that no read shows: lost work fails, and the record of a retry or a refusal does not.
import { expect, test } from 'vitest';

import { cliIn } from '../../e2e/cli.ts';
import { ROOT } from '../../renaming/verdicts.ts';
import { sample } from '../../support/sample.ts';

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

function run(name: string, experiment: object, ...settings: string[]) {
  const options = [`experiment=${JSON.stringify(experiment)}`, ...settings];
  const args = ['run', `${FILE}:${name}`, '--seed', '1', '--no-files'];
  return cliIn(ROOT, [...args, ...options.flatMap((option) => ['--set', option])]);
}

async function expectExitCode(name: string, experiment: object, expected: number) {
  const { code, stdout, stderr } = await run(name, experiment);
  expect(code, stdout + stderr).toBe(expected);
  return stdout;
}

const LOST = [
  ['insert-redis', 'RPUSH log', 'log in redis'],
  ['insert-postgres', 'insert into log', 'db.log'],
  ['insert-mongodb', 'insert*log', 'db.log'],
  ['update-redis', 'LSET', 'orders in redis'],
  ['update-postgres', 'update orders', 'text in db.orders'],
  ['update-mongodb', 'update*orders', 'text in db.orders'],
  ['delete-mongodb', 'delete', 'db.log'],
  ['increment-redis', 'INCR', 'sold in redis'],
] as const;

test.for(sample(LOST, 1))('a lost %s fails until it is accepted', async ([name, call, place]) => {
  const entries = `['POST /orders after a fault: ${place}']`;
  // MongoDB's driver would send the write again after a reset.
  const loss = lose(call, name.endsWith('mongodb') ? 'kill-before' : 'lose-request');
  expect(await expectExitCode(`work-${name}`, loss, 1)).toContain(entries);
  expect((await run(`work-${name}`, loss, `acceptedDifferences=${entries}`)).code).toBe(0);
});

const KEPT = [
  ['retry-redis', 'LSET'],
  ['retry-postgres', 'update orders'],
  ['retry-mongodb', 'update*orders'],
  ['slow-retry-redis', 'LSET'],
  ['cache-redis', 'SET latest'],
] as const;

test.for(sample(KEPT, 1))('%s loses nothing for good', async ([name, call]) => {
  await expectExitCode(`work-${name}`, lose(call), 0);
});

const inEachStore = (...variants: string[]): string[] =>
  variants.flatMap((name) => ['redis', 'postgres', 'mongodb'].map((store) => `${name}-${store}`));

const RECORDS = [...inEachStore('counted'), 'logged-redis', 'status-redis', 'shown-redis'];
const EFFECTS = [...inEachStore('sold'), 'pending-postgres', 'charged-redis', 'ordered-mongodb'];

test.for(sample(RECORDS, 1))('the refusal of %s is only a note', async (name) => {
  expect(await expectExitCode(`refusal-${name}`, RACE, 0)).toContain('Note');
});

test.for(sample(EFFECTS, 1))('the refusal of %s fails beside the deciding run', async (name) => {
  const report = await expectExitCode(`refusal-${name}`, RACE, 1);
  expect(report).toMatch(/(first|second) alone/);
  expect(report).not.toContain('first, then second');
});

const COOKIES = Object.entries({ write: 1, read: 1, session: 1, fixed: 0 });

test.for(sample(COOKIES, 1))('with a cookie jar, %s exits with %i', async ([name, code]) => {
  await expectExitCode(`cookie-${name}-redis`, lose('*SET*order', 'kill'), code);
});
