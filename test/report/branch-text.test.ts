import { expect, it } from 'vitest';

import {
  formatUnreachedBranches,
  suggestMoreSeeds,
} from '../../src/report/campaign/branch-text.ts';
import { addBranches, listBranches } from '../../src/search/campaign/branch-tally.ts';
import { DEFAULT_PLAN } from '../../src/search/campaign/seed-runner.ts';
import { emptyTally, mergeTally } from '../../src/search/campaign/tally.ts';
import { upgradeCampaignState } from '../../src/upgrade/index.ts';
import { toySubject } from '../search/toy-subject.ts';

const subject = toySubject();
const site = (id: string, priority = 1, parent?: string) => ({
  file: 'gone.js',
  id,
  shape: { firstLine: 1, lastLine: 1, priority, parent },
});
const SITES = [
  site('1:1:function'),
  site('2:1:if'),
  site('3:1:else'),
  site('4:1:catch block', 4, '3:1:else'),
  site('10:1:catch block', 4),
];

/** Ten runs, of which only one reaches line 2. Each loads the file in two scripts. */
function createResult(rareSeed: number, seeds = '1..10', shard: string | null = null) {
  const tally = { ...emptyTally(), runs: 10 };
  for (let number = 10; number > 0; number -= 1) {
    const counters = [9, Number(number === rareSeed), 0, 0, 0];
    const scripts = new Map([SITES, [...SITES]].map((sites) => [sites, counters]));
    addBranches(tally, scripts, { scenario: subject.document.name, seed: String(number), number });
  }
  const header = { seeds, shard };
  return {
    tally,
    header,
    subjects: [subject],
    plan: DEFAULT_PLAN,
    seedsDone: 10,
    ended: 'complete',
  };
}

it('a branch counts once in a run, and keeps its earliest seed', () => {
  expect(listBranches(createResult(7).tally).slice(0, 2)).toMatchObject([
    { runs: 10, first: { seed: '1' } },
    { runs: 1, first: { seed: '7' } },
  ]);
});

it('handlers are listed first, unless the branch around them never ran', () => {
  const text = formatUnreachedBranches(createResult(1), false, 100).join('\n');
  expect(text.match(/gone\.js:\d+/g)).toEqual(['gone.js:10', 'gone.js:3']);
});

it.each([
  [5, '1..10', null, undefined],
  [6, '1..10', null, '11..20'],
  [6, '6..10 1..5', null, '11..20'],
  [6, '1..10', '1/2', undefined],
])('a new branch at seed %i of %s, shard %s, suggests %s', (rareSeed, seeds, shard, next) => {
  const text = suggestMoreSeeds(createResult(rareSeed, seeds, shard)).join('\n');
  expect(/--seeds (\S+)/.exec(text)?.[1]).toBe(next);
});

it('the error handlers in the state of an earlier release add up with branches', () => {
  const old = { ...emptyTally(), errorHandlers: { 'gone.js': { '10:1:catch block': 3 } } };
  const [, line] = upgradeCampaignState([{ format: 'splitbrain-campaign/2' }, { tally: old }]);
  const total = emptyTally();
  for (const { tally } of [line, createResult(1)]) mergeTally(total, tally);
  expect(listBranches(total).at(-1)).toMatchObject({ line: 10, runs: 3, priority: 4 });
});
