import { describe, expect, it } from 'vitest';

import { notification } from '../../../../src/protocols/messaging/notification/index.ts';
import { crashSweep } from '../../monitored-run.ts';

const MAX_EVENTS = 6;

/**
 * Returns a scenario with one change, in which the first receiver is down for `awayMs` (0 for
 * never).
 */
function text(config: object, servers: readonly string[], awayMs: number, faults: string): string {
  const [away] = servers.filter((name) => name.startsWith('b'));
  const outage =
    awayMs === 0 ? [] : [`{ id: away, at: 50ms, kind: kill, target: ${away!}, for: ${awayMs}ms }`];
  const crash = /faults: \[(.*)\]/.exec(faults)?.[1];
  const all = [...outage, ...(crash === undefined ? [] : [crash])];
  return `
name: sweep
title: sweep
protocol: notification
topology: { servers: [${servers.join(', ')}], clients: 1 }
config: ${JSON.stringify(config)}
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: prefix }
duration: 1500ms
liveness: 20s
script:
  - { id: paid, at: 100ms, client: c1, do: change, key: x }
faults: [${all.join(', ')}]`;
}

const LOCAL_TABLE = { schedule: ['0s', '100ms', '200ms'], callTimeout: '100ms', pollEvery: '50ms' };
const SHARED = { ...LOCAL_TABLE, storage: 'shared', notifiers: 2, claimLease: '200ms' };

describe('a crash at any event', () => {
  it.each(['a', 'notifier', 'b'])(
    'of %s violates no invariant and loses no fact or alert, whether B is up or down',
    (node) => {
      for (const awayMs of [0, 1_300]) {
        const sweep = crashSweep(
          notification,
          (faults) => text(LOCAL_TABLE, ['a', 'notifier', 'b'], awayMs, faults),
          node,
          300,
          MAX_EVENTS,
        );
        expect(sweep.broken).toEqual([]);
        expect(sweep.runs).toBeGreaterThan(MAX_EVENTS);
      }
    },
  );

  it.each(['a', 'db', 'n1', 'n2', 'b'])(
    'of %s, with two notifiers and a shared database, violates no invariant and loses no fact or alert',
    (node) => {
      for (const awayMs of [0, 1_300]) {
        const sweep = crashSweep(
          notification,
          (faults) => text(SHARED, ['a', 'db', 'n1', 'n2', 'b'], awayMs, faults),
          node,
          300,
          MAX_EVENTS,
        );
        expect(sweep.broken).toEqual([]);
        expect(sweep.runs).toBeGreaterThan(MAX_EVENTS);
      }
    },
  );
});
