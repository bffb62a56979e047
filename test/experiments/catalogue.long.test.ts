import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

import { splitbrain } from '../examples/splitbrain.ts';
import { IS_FULL_RUN } from '../support/full-run.ts';

const FILE = 'test/experiments/catalogue.sim.js';
const OPTIONS = ['--no-state', '--no-files', '--no-shrink', '--json', '-j', '0'];
const [RACE, ATOMIC] = ['requests-linearizable', 'requests-atomic'];
/** Each service with a bug, the check that finds it, and the first experiment that does. */
const BUGS = [
  ['oversell-postgres', RACE, 2],
  ['oversell-redis', RACE, 3],
  ['lost-update', RACE, 1],
  ['duplicate-sign-up', RACE, 1],
  ['double-redemption', RACE, 1],
  ['double-booking', RACE, 11],
  ['write-skew', RACE, 3],
  ['stale-cache', RACE, 4],
  ['duplicate-invoice-number', RACE, 1],
  ['lost-array-update', RACE, 1],
  ['check-then-act', RACE, 1],
  ['local-mutex', RACE, 1],
  ['sqlite-check-then-insert', RACE, 1],
  ['late-idempotency-key', RACE, 1],
  ['transfer', ATOMIC, 1],
  ['sqlite-transfer', ATOMIC, 1],
  ['dual-write', ATOMIC, 1],
  ['early-response', ATOMIC, 1],
  ['redelivery', ATOMIC, 2],
];
const CORRECT = readdirSync(new URL('correct', import.meta.url))
  .map((file) => file.replace('.js', ''))
  .filter((name) => name !== 'catalogue');
/** The services that come closest to a false alarm. */
const SAMPLE = ['increment-then-read', 'order-saga', 'busy-lock', 'short-links'];

const run = (name, number) =>
  splitbrain('run', `${FILE}:${name}`, '--seed', `1.e${number}`, '--no-files');

function expectNoAlarm(name, count) {
  const seeds = IS_FULL_RUN ? [] : ['--seeds', String(count)];
  const report = JSON.parse(
    splitbrain('fuzz', `${FILE}:${name}`, '--strategy', 'experiments', ...seeds, ...OPTIONS),
  );
  expect(report.buckets).toEqual([]);
  expect(report.passed).toBeGreaterThan(0);
}

describe.for(BUGS)('%s', ([name, check, number]) => {
  test(`fails ${check}, and the failure explains itself`, () => {
    const output = run(name, number);
    expect(output).toContain(`✗ ${name} › ${check}`);
    const explanation = /^ {4}experiment:[^]*?(?=\n {2}Run summary)/m.exec(output)[0];
    expect(explanation).toMatchSnapshot();
  });

  test('raises no alarm once it is fixed', () => {
    expectNoAlarm(`${name}-fixed`, Math.max(number, 3));
  });
});

test.for(IS_FULL_RUN ? CORRECT : SAMPLE)('%s raises no alarm', (name) => {
  expectNoAlarm(name, 4);
});

test('the line that a failure prints accepts it', () => {
  const [, entry] = /acceptedDifferences: \['([^]*?)'\]/.exec(run('check-then-act', 1));
  const accepted = `acceptedDifferences=['${entry.replaceAll(/\s+/g, ' ')}']`;
  expect(
    splitbrain('run', `${FILE}:check-then-act`, '--seed', '1.e1', '--no-files', '--set', accepted),
  ).toContain('1 passed, 0 failed');
});
