import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

import { fuzzAndReport, runSeed, selectExperiment } from '../renaming/verdicts.ts';

export const FILE = 'test/experiments/catalogue.sim.js';
const [RACE, ATOMIC] = ['requests-linearizable', 'requests-atomic'];

/** A service with a bug, the check and the first experiment that find it, and a part of the advice. */
type Bug = readonly [name: string, check: string, experiment: number, advice: string];

/** Each piece of advice and each store occurs at least once. */
export const BUGS: readonly Bug[] = [
  ['oversell-postgres', RACE, 2, 'conditional update'],
  ['lost-update', RACE, 1, 'atomic command'],
  ['double-booking', RACE, 12, 'atomic command'],
  ['write-skew', RACE, 3, 'Lock all rows'],
  ['stale-cache', RACE, 5, 'version'],
  ['duplicate-invoice-number', RACE, 1, 'unique constraint'],
  ['check-then-act', RACE, 1, 'in one step'],
  ['local-mutex', RACE, 1, 'one replica'],
  ['late-idempotency-key', ATOMIC, 1, 'idempotency key'],
  ['transfer', ATOMIC, 1, 'one transaction'],
  ['sqlite-transfer', ATOMIC, 2, 'one transaction'],
  ['dual-write', ATOMIC, 1, 'outbox'],
  ['early-response', ATOMIC, 1, 'Respond only after'],
  ['redelivery', ATOMIC, 2, 'was repeated'],
];
/** The soak has these variants, with the same advice for another service or store. */
export const OTHER_BUGS: readonly Bug[] = [
  ['oversell-redis', RACE, 3, 'atomic command'],
  ['double-redemption', RACE, 1, 'conditional update'],
  ['lost-array-update', RACE, 1, 'conditional update'],
  ['duplicate-sign-up', RACE, 1, 'unique constraint'],
  ['sqlite-check-then-insert', RACE, 1, 'in one step'],
];
export const CORRECT = readdirSync(new URL('correct', import.meta.url))
  .map((file) => file.replace('.js', ''))
  .filter((name) => name !== 'catalogue');

export async function expectNoAlarm(name: string, search: readonly string[]): Promise<void> {
  const { report } = await fuzzAndReport(`${FILE}:${name}`, search);
  expect(report.buckets).toEqual([]);
  expect(report.passed).toBeGreaterThan(0);
}

/** This fix leaves a single commit, so its plan has a race but nothing to interrupt. */
const REPLACED_EXPERIMENTS: Readonly<Record<string, number>> = { 'sqlite-transfer': 1 };

const outputs = new Map<string, string>();

/** Returns the output of an experiment, which runs only once for all tests. */
export async function run(name: string, number: number): Promise<string> {
  const key = `${name} ${number}`;
  if (!outputs.has(key)) outputs.set(key, await runSeed(`${FILE}:${name}`, `1.e${number}`));
  return outputs.get(key)!;
}

export function testBugs(bugs: readonly Bug[]): void {
  describe.for(bugs)('%s', ([name, check, number, advice]) => {
    test(`fails ${check}, and the failure names the fix`, async () => {
      const output = await run(name, number);
      expect(output).toContain(`✗ ${name} › ${check}`);
      expect(output.replaceAll(/\s+/g, ' ')).toContain(advice);
    });

    test('raises no alarm once it is fixed', async () => {
      await expectNoAlarm(`${name}-fixed`, selectExperiment(REPLACED_EXPERIMENTS[name] ?? number));
    });
  });
}
