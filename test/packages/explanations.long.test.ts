import { beforeAll, expect, test } from 'vitest';

import { PLAIN } from '../../src/report/text/format.ts';
import { countDiagramLines } from '../../src/report/text/story-lines.ts';
import { runSeed } from '../renaming/verdicts.ts';
import { formatStory } from '../services/explain-services/format-story.ts';

let runs;
beforeAll(async () => {
  ({ runs } = JSON.parse(await runSeed('test/packages/bank.sim.js', '1', '--json')));
});

const getRun = (name: string) => runs.find(({ scenario }) => scenario === name);
const listSteps = (name: string): string =>
  getRun(name)
    .story.steps.map(({ text }) => text)
    .join('\n');
const listViolations = (name: string): string[] =>
  getRun(name)
    .properties.filter(({ verdict }) => verdict !== 'holds')
    .map((one) => one.name);

test.for<[string, RegExp, RegExp]>([
  [
    'lost-update',
    /raced.*balance = 104.*balance = 104/,
    /(select balance.*){2}commit.*balance = 104/s,
  ],
  ['double-insert', /raced.*'cid'.*'cid'/, /(name = 'cid'.*){2}(values \('cid'.*){2}/s],
  ['half-transfer', /killed.*POST \/transfer.*-10/, /-10.*killed/s],
  ['stale-cache', /update wallets.*'w-1'.*`w-1`/, /SET w-1 100.*update.*GET w-1/s],
  ['uncommitted', /insert.*POST \/leak.*`BEGIN` \(server\.js:\d+\)/, /BEGIN.*insert/s],
  ['hidden-leak', /insert.*'a'.*POST \/leak/, /BEGIN.*insert.*commit/s],
  ['wrong-sum', /^No decisive/, /update wallets/],
])('the story of %s starts with its cause, and shows its calls', ([name, cause, calls]) => {
  const { story } = getRun(name);
  expect(story.why[0]).toMatch(cause);
  expect(listSteps(name)).toMatch(calls);
  expect(countDiagramLines(story, true)).toBeLessThanOrEqual(25);
  expect(formatStory({ ...story, sources: [] }, PLAIN).join('\n')).not.toMatch(/\w\.\.\./);
});

test('a story leaves out what has no path to the failure', () => {
  expect(listSteps('double-insert')).not.toMatch(/ann|bob|dan|eve/);
  expect(listSteps('stale-cache')).not.toMatch(/w-2|unrelated/);
  expect(listSteps('wrong-sum')).not.toMatch(/entries|unrelated/);
});

test('a value that has stopped changing gets no advice to wait longer', () => {
  expect(getRun('lost-update').story.evidence.join()).not.toContain('`within`');
});

test.for(['hidden-leak', 'shared-connection'])('%s is a leaked transaction', (name) => {
  expect(listViolations(name)).toEqual(['no-resource-leaks']);
});

test('waiting for a pool and committing after the response are not leaks', () => {
  expect(listViolations('busy-pools')).toEqual([]);
});
