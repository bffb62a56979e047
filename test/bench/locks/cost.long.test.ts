import { describe, expect, it } from 'vitest';

import { jainIndex, measureLockCost } from '../../../src/bench/locks/cost.ts';
import { LOCK_SCHEMES } from '../../../src/bench/locks/scheme.ts';

const cost = (id: string) => measureLockCost(LOCK_SCHEMES.find((scheme) => scheme.id === id)!);

describe("Jain's index", () => {
  it('is 1 for equal values, and 1/n if only one value is non-zero', () => {
    expect(jainIndex([3, 3, 3])).toBe(1);
    expect(jainIndex([8, 0, 0, 0])).toBe(0.25);
    expect(jainIndex([])).toBe(1);
  });
});

describe('the lock workload', () => {
  it('has higher tail latency with polling, and more messages with notifications', () => {
    const [polled, notified] = [cost('single-redis'), cost('notified-redis')];
    expect(notified.wait99Us).toBeLessThan(polled.wait99Us / 3);
    expect(notified.overtakes).toBeLessThan(polled.overtakes);
    expect(notified.messagesPerGrant).toBeGreaterThan(polled.messagesPerGrant);
  });

  it('is served in arrival order by a fair lock', () => {
    const [fair, polled] = [cost('fair-redis'), cost('single-redis')];
    // A slightly later request can still reach the server first.
    expect(fair.overtakes).toBeLessThanOrEqual(1);
    expect(fair.evenness).toBeGreaterThan(polled.evenness);
  });
});
