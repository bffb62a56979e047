// A difference that no control run explains is a failure.
import { expect, test } from 'vitest';

import { cliIn } from '../../e2e/cli.ts';
import { fuzz, ROOT, selectExperiment } from '../../renaming/verdicts.ts';

const FILE = 'test/experiments/differences/differences.sim.js';
const [RACE, ATOMIC] = ['requests-linearizable', 'requests-atomic'];

test.for<[string, number, string[]]>([
  ['tickets-id', 1, [RACE]],
  ['tickets-hidden', 1, [RACE]],
  ['tickets-fixed', 1, []],
  ['details-strict', 1, [ATOMIC]],
  ['undo-leak', 2, [ATOMIC]],
  ['undo-fixed', 2, []],
])('%s in experiment %i violates %j', async ([name, number, violated]) => {
  const search = selectExperiment(number);
  expect(await fuzz(`${FILE}:${name}`, search)).toEqual({ exitCode: violated.length, violated });
});

test('owners-fixed passes experiment 4, but not the one that was not carried out', async () => {
  const options = '--strategy experiments --seeds 3..4 --no-state --no-files -j 0 --json';
  const { stdout } = await cliIn(ROOT, ['fuzz', `${FILE}:owners-fixed`, ...options.split(' ')]);
  expect(JSON.parse(stdout)).toMatchObject({ passed: 1, failed: 0, notCarriedOut: 1 });
});
