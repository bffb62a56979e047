// benchmarks/races/README.md says that the checks find all 19 planted bugs. The gate has one.
import { test } from 'vitest';

import { ATOMIC, expectFound, RACE, type Bug } from './catalogue.ts';

test.for<Bug>([
  ['oversell-redis', RACE, 3, 'atomic command'],
  ['lost-update', RACE, 1, 'atomic command'],
  ['lost-array-update', RACE, 1, 'conditional update'],
  ['double-booking', RACE, 12, 'atomic command'],
  ['double-redemption', RACE, 1, 'conditional update'],
  ['write-skew', RACE, 3, 'Lock all rows'],
  ['stale-cache', RACE, 5, 'version'],
  ['duplicate-invoice-number', RACE, 1, 'unique constraint'],
  ['duplicate-sign-up', RACE, 1, 'unique constraint'],
  ['check-then-act', RACE, 1, 'in one step'],
  ['sqlite-check-then-insert', RACE, 1, 'in one step'],
  ['local-mutex', RACE, 1, 'one replica'],
  ['late-idempotency-key', ATOMIC, 1, 'idempotency key'],
  ['transfer', ATOMIC, 1, 'one transaction'],
  ['sqlite-transfer', ATOMIC, 2, 'one transaction'],
  ['early-response', ATOMIC, 1, 'Respond only after'],
  ['redelivery', ATOMIC, 2, 'was repeated'],
])('%s fails %s, and the failure names the fix', async (bug) => {
  await expectFound(bug);
});
