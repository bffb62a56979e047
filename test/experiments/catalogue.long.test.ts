import { describe, expect, test } from 'vitest';

import { EXPERIMENTS, runSeed, selectExperiment } from '../renaming/verdicts.ts';
import { BUGS, CORRECT, expectNoAlarm, FILE } from './catalogue.ts';

/** This fix leaves a single commit, so its plan has a race but nothing to interrupt. */
const REPLACED_EXPERIMENTS: Readonly<Record<string, number>> = { 'sqlite-transfer': 1 };

const outputs = new Map<string, string>();

/** Returns the output of an experiment, which runs only once for all tests. */
async function run(name: string, number: number): Promise<string> {
  const key = `${name} ${number}`;
  if (!outputs.has(key)) outputs.set(key, await runSeed(`${FILE}:${name}`, `1.e${number}`));
  return outputs.get(key)!;
}

describe.for(BUGS)('%s', ([name, check, number, advice]) => {
  test(`fails ${check}, and the failure names the fix`, async () => {
    const output = await run(name, number);
    expect(output).toContain(`✗ ${name} › ${check}`);
    expect(output.replaceAll(/\s+/g, ' ')).toContain(advice);
  });

  test('raises no alarm once it is fixed', async () => {
    await expectNoAlarm(`${name}-fixed`, selectExperiment(REPLACED_EXPERIMENTS[name] ?? number));
  });
});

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
