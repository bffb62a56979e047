import { expect, it } from 'vitest';

import { RecentRequests } from '../../../src/protocols/tiers/recent-requests.ts';

it('detects duplicate requests in any order within its window', () => {
  const requests = new RecentRequests();
  const wrong: number[] = [];
  for (let call = 1; call <= 200_000; call += 3) {
    if (!requests.isNew(1, call) || requests.isNew(1, call)) wrong.push(call);
    if (call > 60_000 && requests.isNew(1, call - 59_997)) wrong.push(call);
    // This call has not been seen before.
    if (call > 60_000 && !requests.isNew(1, call - 59_998)) wrong.push(call);
  }
  expect(wrong).toEqual([]);
  expect(requests.isNew(2, 199_999)).toBe(true);
});
