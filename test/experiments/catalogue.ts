import { readdirSync } from 'node:fs';
import { expect } from 'vitest';

import { fuzzAndReport } from '../renaming/verdicts.ts';

export const FILE = 'test/experiments/catalogue.sim.js';
const [RACE, ATOMIC] = ['requests-linearizable', 'requests-atomic'];
/** Each service with a bug, the check and the first experiment that find it, and a part of the advice. */
export const BUGS: readonly (readonly [string, string, number, string])[] = [
  ['oversell-postgres', RACE, 2, 'conditional update'],
  ['oversell-redis', RACE, 3, 'atomic command'],
  ['lost-update', RACE, 1, 'atomic command'],
  ['duplicate-sign-up', RACE, 1, 'unique constraint'],
  ['double-redemption', RACE, 1, 'conditional update'],
  ['double-booking', RACE, 12, 'atomic command'],
  ['write-skew', RACE, 3, 'Lock all rows'],
  ['stale-cache', RACE, 5, 'version'],
  ['duplicate-invoice-number', RACE, 1, 'unique constraint'],
  ['lost-array-update', RACE, 1, 'conditional update'],
  ['check-then-act', RACE, 1, 'in one step'],
  ['local-mutex', RACE, 1, 'one replica'],
  ['sqlite-check-then-insert', RACE, 1, 'in one step'],
  ['late-idempotency-key', ATOMIC, 1, 'idempotency key'],
  ['transfer', ATOMIC, 1, 'one transaction'],
  ['sqlite-transfer', ATOMIC, 2, 'one transaction'],
  ['dual-write', ATOMIC, 1, 'outbox'],
  ['early-response', ATOMIC, 1, 'Respond only after'],
  ['redelivery', ATOMIC, 2, 'was repeated'],
];
export const CORRECT = readdirSync(new URL('correct', import.meta.url))
  .map((file) => file.replace('.js', ''))
  .filter((name) => name !== 'catalogue');

export async function expectNoAlarm(name: string, search: readonly string[]): Promise<void> {
  const { report } = await fuzzAndReport(`${FILE}:${name}`, search);
  expect(report.buckets).toEqual([]);
  expect(report.passed).toBeGreaterThan(0);
}
