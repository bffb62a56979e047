// One planted bug of the catalogue and its fix. The release check has all of them.
import { expect, test } from 'vitest';

import { fuzzAndReport, selectExperiment } from '../renaming/verdicts.ts';
import { ATOMIC, expectFound, FILE } from './catalogue.ts';

test('a partial write shows the calls, the missing ones, and both serial outcomes', async () => {
  const output = await expectFound(['dual-write', ATOMIC, 1, 'outbox']);
  expect(
    /^ {4}experiment:[^]*?(?=\n {2}(?:Injected faults|Reproduce))/m.exec(output)![0],
  ).toMatchSnapshot();
});

test('the fix of that partial write raises no alarm', async () => {
  const { report } = await fuzzAndReport(`${FILE}:dual-write-fixed`, selectExperiment(1));
  expect(report).toMatchObject({ buckets: [], passed: 1 });
});
