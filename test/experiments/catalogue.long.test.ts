// One experiment on each store that the other tests of experiments do not use.
import { expect, test } from 'vitest';

import { fuzzAndReport, selectExperiment } from '../renaming/verdicts.ts';
import { ATOMIC, expectFound, FILE, RACE } from './catalogue.ts';

test('a large stock is reduced until two orders compete for the last item', async () => {
  await expectFound(['oversell-postgres', RACE, 2, 'conditional update']);
});

test('a partial write shows the calls, the missing ones, and both serial outcomes', async () => {
  const output = await expectFound(['dual-write', ATOMIC, 1, 'outbox']);
  expect(
    /^ {4}experiment:[^]*?(?=\n {2}(?:Injected faults|Reproduce))/m.exec(output)![0],
  ).toMatchSnapshot();
});

test.for(['dual-write-fixed', 'optimistic-locking'])('%s raises no alarm', async (name) => {
  const { report } = await fuzzAndReport(`${FILE}:${name}`, selectExperiment(1));
  expect(report).toMatchObject({ buckets: [], passed: 1 });
});
