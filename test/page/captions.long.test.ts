import { readSubject } from '../../src/search/documents/document.ts';
import { applySwarm } from '../../src/search/strategies/swarm.ts';
import { readFileSync } from 'node:fs';

import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';

import type { OpenRun } from '../../src/page/app/open-run.ts';
import { buildHeadline } from '../../src/page/model/headline.ts';
import { findViolation } from '../../src/page/model/stated-cause.ts';
import { LockModel } from '../../src/page/pictures/locks/lock-model.ts';
import { TransactionModel } from '../../src/page/pictures/transactions/transaction-model.ts';
import { findBySeed } from '../support/find-seed.ts';
import { listSeeds } from '../support/seeds.ts';
import { expectTrueCaptions, listCaptions } from './true-captions.ts';
import { open, openBundled } from './playground/random-actions.ts';

const MAX_SEEDS = 60;

function runSuite(suite: string, seed: number, bug?: string): OpenRun {
  const document = parse(readFileSync(`scenarios/core/${suite}.yaml`, 'utf8'));
  const subject = readSubject(JSON.stringify({ ...document, bug }), suite);
  return open({ document: { ...applySwarm(subject, String(seed), true), seed: String(seed) } }).run;
}

/** Returns the words for what the picture singles out at the violation. */
function nameShownSubject(run: OpenRun): string {
  const { model } = run;
  const { head } = model.data;
  const { subject } = findViolation(head);
  if (head.locks !== undefined)
    return new LockModel(run, subject).findLock(model.timeUs(head.violationRow)).key;
  return new TransactionModel(run, subject).follow(head.violationRow).mentions.at(-1).gid;
}

describe.each([
  ['redlock', 'never-settles'],
  ['2pc', 'unilateral-commit'],
])('the suite of %s', (suite, bug) => {
  it('has true captions in random runs', () => {
    for (const seed of listSeeds(1)) expectTrueCaptions(runSuite(suite, seed));
  });

  it(`shows what the heading names when it finds ${bug}`, () => {
    const run = findBySeed({ count: MAX_SEEDS }, (seed) => {
      const one = runSuite(suite, seed, bug);
      return findViolation(one.model.data.head)?.subject === undefined ? undefined : one;
    })!;
    const { head } = run.model.data;
    expectTrueCaptions(run);
    expect([buildHeadline(head).summary, ...findViolation(head).because].join(' ')).toMatch(
      new RegExp(`\\b${nameShownSubject(run)}\\b`),
    );
  });
});

it('counts the final reads that overtake a request', () => {
  expectTrueCaptions(runSuite('zookeeper', 5007));
});

it.each([
  'figure8-bug',
  'leader-fail-reelect',
  'zk-downgrade-by-release',
  'read-replicas',
  'tcc-defaults',
])('%s has true captions', (name) => {
  expectTrueCaptions(openBundled(name).run);
});

it('opens a stale read on the election and the newer write, and on no sync', () => {
  const texts = listCaptions(openBundled('showcase').run).map(({ text }) => text);
  expect(texts).toContainEqual(expect.stringMatching(/^n2 candidate -> leader/));
  expect(texts).toContainEqual(expect.stringMatching(/^c1 completes write x 20/));
  expect(texts).not.toContainEqual(expect.stringMatching(/^n\d completes an fsync/));
});
