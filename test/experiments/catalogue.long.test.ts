import { expect, test } from 'vitest';

import { EXPERIMENTS, runSeed } from '../renaming/verdicts.ts';
import { BUGS, CORRECT, expectNoAlarm, FILE, run, testBugs } from './catalogue.ts';

testBugs(BUGS);

// The first experiment of each of the two checks.
test.for(CORRECT)('%s raises no alarm', async (name) => {
  await expectNoAlarm(name, [...EXPERIMENTS, '--seeds', '2']);
});

test('a partial write shows the calls, the missing ones, and both serial outcomes', async () => {
  const output = await run('dual-write', 1);
  expect(
    /^ {4}experiment:[^]*?(?=\n {2}(?:Injected faults|Reproduce))/m.exec(output)![0],
  ).toMatchSnapshot();
});

test('the line that a failure prints accepts it', async () => {
  const [, entries] = /`acceptedDifferences: (.*)`/.exec(await run('check-then-act', 1))!;
  const accepted = `acceptedDifferences=${entries!}`;
  expect(await runSeed(`${FILE}:check-then-act`, '1.e1', '--set', accepted)).toContain(
    '1 passed, 0 failed',
  );
});
