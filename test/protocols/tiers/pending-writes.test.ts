import { expect, it } from 'vitest';

import { ViolationReporter } from '../../../src/protocols/kit/violations.ts';
import { PendingWrites } from '../../../src/protocols/tiers/pending-writes.ts';

it('accepts the redelivery of a write that late retries had acknowledged again', () => {
  const violations: unknown[] = [];
  const writes = new PendingWrites(new ViolationReporter((one) => violations.push(one), String));
  writes.acknowledged('w1', 'x');
  writes.acknowledged('w1', 'x');
  writes.applied(0, 'w1', 1);
  writes.acknowledged('w2', 'x');
  writes.acknowledged('w1', 'x');
  for (const id of ['w1', 'w2', 'w1']) writes.applied(0, id, 1);
  expect([...violations, ...writes.unfinished()]).toEqual([]);
});
