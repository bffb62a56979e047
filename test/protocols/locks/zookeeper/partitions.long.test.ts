import { describe, expect, it } from 'vitest';

import { partitionBounds } from './bounds.ts';
import { runWithMarks } from './marks.ts';

const DELAY_US = 2_000;
const MS = 1_000;
/** The margin by which a test stays inside or outside a bound. */
const MARGIN_US = 5 * MS;
/**
 * The holder pings every third of its timeout, so these start times cover all phases between two
 * pings.
 */
const BEGINS_MS = Array.from({ length: 12 }, (_, at) => 5_000 + at * 290);

const SIZE = { timeoutMs: 6_000, tickMs: 500 };

interface Size {
  readonly timeoutMs: number;
  readonly tickMs: number;
}

/** Runs an idle holder under a fault, and returns what it lost. */
function held({ timeoutMs, tickMs }: Size, fault: string, onSuspended = 'assume-lost') {
  const { marks } = runWithMarks(
    `name: cut
title: A holder on an unreliable network
claim: Measures the effect of one network fault on an idle holder.
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 1 }
config: { tick: ${tickMs}ms, sessionTimeout: ${timeoutMs}ms, hold: 40s, onSuspended: ${onSuspended} }
network: { latency: [1ms, 2ms], fifo: true }
duration: 50s
liveness: 20s
script:
  - { id: s1, at: 2s, client: c1, do: increment, key: x }
faults:
  - { id: fault, ${fault} }
`,
    '1',
  );
  const during = marks.filter(({ node, atUs }) => node === 'c1' && atUs > 3_000_000);
  const saw = (name: string): boolean => during.some((mark) => mark.name === name);
  return {
    connectionLost: saw('disconnected'),
    lockLost: saw('lost'),
    sessionOver: saw('expired'),
  };
}

const NOTHING = { connectionLost: false, lockLost: false, sessionOver: false };

describe('a partitioned holder', () => {
  const config = { sessionTimeoutUs: SIZE.timeoutMs * MS, tickUs: SIZE.tickMs * MS };
  const bounds = partitionBounds(config, 3, DELAY_US);
  const cuts = (lengthUs: number, onSuspended?: string) =>
    BEGINS_MS.map((beginsMs) =>
      held(
        SIZE,
        `at: ${beginsMs}ms, kind: partition, groups: [[c1], [z1, z2, z3]], for: ${lengthUs}us`,
        onSuspended,
      ),
    );

  it('is unaffected by a partition of nearly a quarter of the timeout', () => {
    expect(bounds.unnoticedUs / config.sessionTimeoutUs).toBeCloseTo(1 / 4, 2);
    for (const seen of cuts(bounds.unnoticedUs - MARGIN_US)) expect(seen).toEqual(NOTHING);
  });

  it('is unaffected by message delays of that length for 30 s', () => {
    const delay = `[0ms, ${bounds.unnoticedUs - MARGIN_US}us]`;
    for (const direction of ['from: c1, to: servers', 'from: servers, to: c1'])
      expect(held(SIZE, `at: 5s, kind: messages, ${direction}, delay: ${delay}, for: 30s`)).toEqual(
        NOTHING,
      );
  });

  it('may lose its connection and its lock in a longer partition, but keeps its session', () => {
    const seen = cuts(bounds.sessionKeptUs - MARGIN_US);
    expect(seen.some(({ lockLost }) => lockLost)).toBe(true);
    expect(seen.some(({ lockLost }) => !lockLost)).toBe(true);
    expect(seen.some(({ sessionOver }) => sessionOver)).toBe(false);
  });

  it('always loses its connection and its lock after two thirds of the timeout', () => {
    for (const seen of cuts(bounds.connectionLostUs + MARGIN_US)) {
      expect(seen.connectionLost).toBe(true);
      expect(seen.lockLost).toBe(true);
    }
  });

  it('keeps its lock as long as its session with onSuspended: keep', () => {
    for (const seen of cuts(bounds.sessionKeptUs - MARGIN_US, 'keep'))
      expect(seen.lockLost).toBe(false);
    for (const seen of cuts(bounds.sessionOverUs + MARGIN_US, 'keep'))
      expect(seen.lockLost).toBe(true);
  });

  it('always loses its session after the timeout plus a tick', () => {
    for (const seen of cuts(bounds.sessionOverUs + MARGIN_US)) expect(seen.sessionOver).toBe(true);
  });
});
