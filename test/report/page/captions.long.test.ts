import { readSubject } from '../../../src/search/documents/document.ts';
import { listScenarioFiles } from '../../../src/search/index.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';
import { readFileSync } from 'node:fs';

import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';

import type { OpenRun } from '../../../src/report/page/app/open-run.ts';
import { buildHeadline } from '../../../src/report/page/model/headline.ts';
import { chooseOpening } from '../../../src/report/page/model/opening.ts';
import { findViolation } from '../../../src/report/page/model/stated-cause.ts';
import { Cluster } from '../../../src/report/page/pictures/consensus/cluster.ts';
import { RAFT } from '../../../src/report/page/pictures/consensus/vocabulary.ts';
import { listPictures } from '../../../src/report/page/pictures/list-pictures.ts';
import { LockModel } from '../../../src/report/page/pictures/locks/lock-model.ts';
import { TransactionModel } from '../../../src/report/page/pictures/transactions/transaction-model.ts';
import { IS_FULL_RUN } from '../../support/full-run.ts';
import { shuffle } from '../../support/shuffle.ts';
import { CHECKS, falsify, isTrue, type Caption } from './caption-oracle.ts';
import { open, openBundled } from './playground/random-actions.ts';
import { findCursorAt } from '../../../src/report/page/model/cursor.ts';
import { sampleTests } from '../../support/sample-tests.ts';

sampleTests();

const SEED_COUNT = IS_FULL_RUN ? 10 : 2;
const MAX_SEEDS = 60;
/** Together, these have a caption for every check. */
const EXAMPLES = [
  'figure8-bug',
  'leader-fail-reelect',
  'kleppmann-gc-pause',
  'zk-herd',
  'zk-downgrade-by-release',
  '2pc-coordinator-crash-in-window',
  'sync-all-stops',
  'read-replicas',
  'tcc-defaults',
  'showcase',
];
/** The lessons are made of the bundled scenarios. */
const LESSONS = shuffle(
  listScenarioFiles().map(({ name }) => name),
  'captions',
).slice(0, IS_FULL_RUN ? undefined : 12);

function runSuite(suite: string, seed: number, bug?: string): OpenRun {
  const document = parse(readFileSync(`scenarios/core/${suite}.yaml`, 'utf8'));
  const subject = readSubject(JSON.stringify({ ...document, bug }), suite);
  return open({ document: { ...applySwarm(subject, String(seed), true), seed: String(seed) } }).run;
}

function listEvents(run: OpenRun): Caption[] {
  return listPictures({ run, runs: [run], topics: [] }).flatMap(({ events }) => events);
}

/** The steps of a report include its heading. */
function listCaptions(run: OpenRun): Caption[] {
  return [...listEvents(run), ...(chooseOpening(run)?.steps ?? [])];
}

function expectTrueCaptions(run: OpenRun): void {
  expect(listCaptions(run).filter((caption) => !isTrue(run, caption))).toEqual([]);
  const { head } = run.model.data;
  if (head.locks === undefined) return;
  const locks = new LockModel(run, findViolation(head)?.subject);
  const [picture] = listPictures({ run, runs: [run], topics: [] });
  for (const { text, timeUs } of picture.events) {
    const { key } = locks.findLock(timeUs);
    expect(/(?:acquires lock|for lock|writes) (\w+)/.exec(text)?.[1] ?? key, text).toBe(key);
    const holders = head.locks.holds.filter(
      (hold) =>
        hold.key === key && hold.fromUs <= timeUs && timeUs < (hold.beliefEndUs ?? Infinity),
    );
    const shown = locks.clients.filter(
      (client) => locks.readShown(client, findCursorAt(locks.run.model, timeUs)).role === 'holder',
    );
    expect(new Set(shown), text).toEqual(new Set(holders.map(({ client }) => client)));
  }
}

/** Returns the words for what the picture singles out at the violation. */
function nameShownSubject(run: OpenRun): string {
  const { model } = run;
  const { head } = model.data;
  const { subject } = findViolation(head);
  if (head.locks !== undefined)
    return new LockModel(run, subject).findLock(model.timeUs(head.violationRow)).key;
  if (head.bank === undefined)
    return `index ${new Cluster(model, RAFT, subject.index).history.loss.commit.index}`;
  return new TransactionModel(run, subject).follow(head.violationRow).mentions.at(-1).gid;
}

it.each(LESSONS)('the captions of %s are true', (name) => {
  expectTrueCaptions(openBundled(name).run);
});

describe.each([
  ['raft', 'commit-index-as-log-position'],
  ['redlock', 'never-settles'],
  ['zookeeper', 'sort-by-full-name'],
  ['2pc', 'unilateral-commit'],
  ['tcc', 'cancels-deadlock'],
])('the suite of %s', (suite, bug) => {
  it('has true captions in random runs', () => {
    for (let seed = 1; seed <= SEED_COUNT; seed += 1) expectTrueCaptions(runSuite(suite, seed));
  });

  it(`shows what the heading names when it finds ${bug}`, () => {
    let failures = 0;
    for (let seed = 1; seed <= MAX_SEEDS && failures < SEED_COUNT / 2; seed += 1) {
      const run = runSuite(suite, seed, bug);
      const { head } = run.model.data;
      if (findViolation(head)?.subject === undefined) continue;
      failures += 1;
      expectTrueCaptions(run);
      expect([buildHeadline(head).summary, ...findViolation(head).because].join(' ')).toMatch(
        new RegExp(`\\b${nameShownSubject(run)}\\b`),
      );
    }
    expect(failures).toBeGreaterThan(0);
  });
});

it('applies every check, and rejects a caption in which any checked value is changed', () => {
  const texts = EXAMPLES.flatMap((name) => {
    const { run } = openBundled(name);
    const captions = listCaptions(run);
    expectTrueCaptions(run);
    expect(captions.flatMap(falsify).filter((caption) => isTrue(run, caption))).toEqual([]);
    return captions.map(({ text }) => text);
  });
  expect(CHECKS.filter(([pattern]) => !texts.some((text) => pattern.test(text)))).toEqual([]);
});
