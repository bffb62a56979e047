import { describe, expect, it } from 'vitest';

import { ClientLoop } from '../../../../src/protocols/locks/zookeeper/client/client-loop.ts';

const SECOND_US = 1_000_000;

/** Creates a loop that has just sent and received a message, with a manual clock. */
function connected(sessionTimeoutUs: number) {
  const clock = { nowUs: 0 };
  const loop = new ClientLoop(sessionTimeoutUs, () => clock.nowUs);
  loop.heard();
  loop.sent();
  return { clock, loop };
}

/** Returns the ping times in µs of an idle client whose pings get a response after `responseUs`. */
function pingsUs(sessionTimeoutUs: number, responseUs: number, untilUs: number): readonly number[] {
  const { clock, loop } = connected(sessionTimeoutUs);
  const pings: number[] = [];
  let respondedUs = Infinity;
  while (clock.nowUs < untilUs) {
    if (loop.isLost()) throw new Error(`lost at ${clock.nowUs}`);
    if (loop.isPingDue()) {
      pings.push(clock.nowUs);
      loop.sent();
      respondedUs = Math.min(respondedUs, clock.nowUs + responseUs);
    }
    const wakesUs = clock.nowUs + loop.sleepUs();
    clock.nowUs = Math.min(wakesUs, respondedUs);
    if (clock.nowUs !== respondedUs) continue;
    loop.heard();
    respondedUs = Infinity;
  }
  return pings;
}

describe("the client's connection loop", () => {
  // An idle real client (org.apache.zookeeper 3.8.0) on one machine pinged every 1.34 s, 3.35 s and
  // 13.40 s.
  it.each([
    [4, [1_333_333, 2_666_666, 3_999_999]],
    [10, [3_333_333, 6_666_666, 9_999_999]],
    [40, [13_333_333, 26_666_666, 39_999_999]],
  ])('pings every third of a %d s session timeout, like the real client', (seconds, expected) => {
    const timeoutUs = seconds * SECOND_US;
    expect(pingsUs(timeoutUs, 2_000, timeoutUs)).toEqual(expected);
  });

  it('pings if it wakes more than ten seconds after its last send, or one second before a ping is due', () => {
    const { clock, loop } = connected(60 * SECOND_US);
    clock.nowUs = 10 * SECOND_US;
    expect(loop.isPingDue()).toBe(false);
    clock.nowUs += 1;
    expect(loop.isPingDue()).toBe(true);

    const short = connected(12 * SECOND_US);
    short.clock.nowUs = 3 * SECOND_US - 1;
    expect(short.loop.isPingDue()).toBe(false);
    short.clock.nowUs += 1;
    expect(short.loop.isPingDue()).toBe(true);
  });

  it('disconnects after two thirds of the timeout without a message, but not because of slow responses', () => {
    const { clock, loop } = connected(9 * SECOND_US);
    clock.nowUs = 6 * SECOND_US - 1;
    expect(loop.isLost()).toBe(false);
    clock.nowUs += 1;
    expect(loop.isLost()).toBe(true);
    expect(() => pingsUs(9 * SECOND_US, 2_900_000, 100 * SECOND_US)).not.toThrow();
  });
});
