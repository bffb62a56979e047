import { describe, expect, it } from 'vitest';

import { notification } from '../../../../src/protocols/messaging/notification/index.ts';
import { convergenceWindowUs } from './convergence-window.ts';
import { getMetric, runWithMonitor, withVerdict } from '../../monitored-run.ts';

const SHARED = { storage: 'shared', notifiers: 2 };
const LATENCY_US = 5_000;
const SYNC_US = 1_000;

interface Case {
  readonly config: Readonly<Record<string, unknown>>;
  readonly servers: readonly string[];
  /** The drift of all server clocks except B's, in parts per million. */
  readonly driftPpm: number;
  readonly awayMs: number;
}

/**
 * Returns the longest convergence window over four seeds with an outage of B, and the computed
 * bound.
 */
function windowsUs({ config, servers, driftPpm, awayMs }: Case): {
  seenUs: number;
  boundUs: number;
} {
  const clocks = Object.fromEntries(servers.slice(0, -1).map((name) => [name, { driftPpm }]));
  const text = JSON.stringify({
    name: 'window',
    title: 'window',
    protocol: 'notification',
    topology: { servers, clients: 1 },
    config,
    network: { latency: '5ms' },
    disk: { sync: '1ms', unsynced: 'none' },
    clocks,
    duration: '12s',
    liveness: '30s',
    script: [{ id: 'paid', at: '100ms', client: 'c1', do: 'change', key: 'order' }],
    faults: [{ id: 'away', at: '50ms', kind: 'kill', target: 'b', for: `${awayMs}ms` }],
  });
  let seenUs = 0;
  for (let seed = 1; seed <= 4; seed += 1) {
    const { result } = runWithMonitor(notification, text, String(seed));
    expect(withVerdict(result, 'violated')).toEqual([]);
    seenUs = Math.max(seenUs, getMetric(result, 'window-max'));
  }
  const parsed = notification.parseConfig(config, servers.length);
  const boundUs = convergenceWindowUs(parsed, (awayMs - 50) * 1_000, LATENCY_US, SYNC_US);
  return { seenUs, boundUs };
}

describe('the convergence window between A and B', () => {
  it.each([0.1, 500, 3_000])(
    'stays within the bound from the schedule, jitter and drift when B is down for %s ms',
    (awayMs) => {
      for (const driftPpm of [-100_000, 0, 100_000])
        for (const [config, servers] of [
          [{}, ['a', 'notifier', 'b']],
          [SHARED, ['a', 'db', 'n1', 'n2', 'b']],
        ] as const) {
          const { seenUs, boundUs } = windowsUs({ config, servers, driftPpm, awayMs });
          expect(seenUs).toBeGreaterThan(0);
          expect(seenUs).toBeLessThanOrEqual(boundUs);
          expect(boundUs).toBeLessThan(6_000_000);
        }
    },
  );

  it('is unbounded if the outage may outlast the schedule', () => {
    const config = notification.parseConfig({ schedule: ['0s', '1s', '1s'] }, 3);
    expect(convergenceWindowUs(config, 1_600_000, LATENCY_US, SYNC_US)).toBeLessThan(4_000_000);
    expect(convergenceWindowUs(config, 1_900_000, LATENCY_US, SYNC_US)).toBe(Infinity);
  });
});
