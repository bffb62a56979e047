// Stored data that no read shows: lost work fails, and the record of a retry or a refusal does not.
// Each behaviour has one store here, and each store has a loss and a refusal. The soak has the rest.
import { test } from 'vitest';

import {
  expectExitCode,
  expectFailedRefusal,
  expectKept,
  expectLost,
  expectNotedRefusal,
  lose,
} from './outcomes.ts';

test.for([
  ['insert-redis', 'RPUSH log', 'log in redis'],
  ['update-redis', 'LSET', 'orders in redis'],
  ['update-postgres', 'update orders', 'text in db.orders'],
  ['delete-mongodb', 'delete', 'db.log'],
  ['increment-redis', 'INCR', 'sold in redis'],
] as const)('a lost %s fails until it is accepted', async ([name, call, place]) => {
  await expectLost(name, call, place);
});

test.for([
  ['retry-redis', 'LSET'],
  ['slow-retry-redis', 'LSET'],
  ['cache-redis', 'SET latest'],
] as const)('%s loses nothing for good', async ([name, call]) => {
  await expectKept(name, call);
});

test.for(['counted-redis', 'counted-postgres', 'logged-redis', 'status-redis', 'shown-redis'])(
  'the refusal of %s is only a note',
  async (name) => {
    await expectNotedRefusal(name);
  },
);

test.for(['sold-redis', 'pending-postgres', 'charged-redis', 'ordered-mongodb'])(
  'the refusal of %s fails beside the deciding run',
  async (name) => {
    await expectFailedRefusal(name);
  },
);

const COOKIES = Object.entries({ write: 1, read: 1, session: 1, fixed: 0 });

test.for(COOKIES)('with a cookie jar, %s exits with %i', async ([name, code]) => {
  await expectExitCode(`cookie-${name}-redis`, lose('*SET*order', 'kill'), code);
});
