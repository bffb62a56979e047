import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

import { splitbrain } from '../examples/splitbrain.ts';
import { IS_FULL_RUN } from '../support/full-run.ts';
import { sample } from '../support/sample.ts';

const FILE = 'test/experiments/catalogue.sim.js';
const OPTIONS = ['--no-state', '--no-files', '--no-shrink', '--json', '-j', '0'];
const [RACE, ATOMIC] = ['requests-linearizable', 'requests-atomic'];
/** Each service with a bug, the check and the first experiment that find it, and a part of the advice. */
const BUGS = [
  ['oversell-postgres', RACE, 2, 'conditional update'],
  ['oversell-redis', RACE, 3, 'atomic command'],
  ['lost-update', RACE, 1, 'atomic command'],
  ['duplicate-sign-up', RACE, 1, 'unique constraint'],
  ['double-redemption', RACE, 1, 'conditional update'],
  ['double-booking', RACE, 12, 'atomic command'],
  ['write-skew', RACE, 3, 'Lock all rows'],
  ['stale-cache', RACE, 5, 'version'],
  ['duplicate-invoice-number', RACE, 1, 'unique constraint'],
  ['lost-array-update', RACE, 1, 'conditional update'],
  ['check-then-act', RACE, 1, 'in one step'],
  ['local-mutex', RACE, 1, 'one replica'],
  ['sqlite-check-then-insert', RACE, 1, 'in one step'],
  ['late-idempotency-key', ATOMIC, 1, 'idempotency key'],
  ['transfer', ATOMIC, 1, 'one transaction'],
  ['sqlite-transfer', ATOMIC, 2, 'one transaction'],
  ['dual-write', ATOMIC, 1, 'outbox'],
  ['early-response', ATOMIC, 1, 'Respond only after'],
  ['redelivery', ATOMIC, 2, 'was repeated'],
];
const CORRECT = readdirSync(new URL('correct', import.meta.url))
  .map((file) => file.replace('.js', ''))
  .filter((name) => name !== 'catalogue');
const BUG_NAMES = BUGS.map(([name]) => name);
const SAMPLE = sample(BUG_NAMES, 1);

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

describe.for(BUGS.filter(([name]) => SAMPLE.includes(name)))(
  '%s',
  ([name, check, number, advice]) => {
    test(`fails ${check}, and the failure names the fix`, () => {
      const output = run(name, number);
      expect(output).toContain(`✗ ${name} › ${check}`);
      expect(output.replaceAll(/\s+/g, ' ')).toContain(advice);
    });

    test('raises no alarm once it is fixed', () => {
      expectNoAlarm(`${name}-fixed`, Math.min(number + 1, 4));
    });
  },
);

test.for(sample(CORRECT, 1))('%s raises no alarm', (name) => {
  expectNoAlarm(name, 2);
});

test('a partial write shows the calls, the missing ones, and both serial outcomes', () => {
  expect(
    /^ {4}experiment:[^]*?(?=\n {2}(?:Injected faults|Reproduce))/m.exec(run('dual-write', 1))[0],
  ).toMatchSnapshot();
});

test('the line that a failure prints accepts it', () => {
  const [, entries] = /`acceptedDifferences: (.*)`/.exec(run('check-then-act', 1));
  const accepted = `acceptedDifferences=${entries}`;
  expect(
    splitbrain('run', `${FILE}:check-then-act`, '--seed', '1.e1', '--no-files', '--set', accepted),
  ).toContain('1 passed, 0 failed');
});
