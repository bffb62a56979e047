import { describe, expect, it } from 'vitest';

import { notification } from '../../../../src/protocols/messaging/notification/index.ts';
import { view } from '../../../../src/protocols/messaging/notification/view.ts';
import type { LaneState } from '../../../../src/protocols/kit/lane.ts';
import type { NodeProgram } from '../../../../src/sim/engine/env.ts';
import { matchMessage } from '../../../message.ts';
import { getMetric, runWithMonitor } from '../../monitored-run.ts';

const NAMES = ['a', 'db', 'n1', 'n2', 'b1', 'b2'];

/**
 * Runs one change for b1 and one for b2, which may be partitioned, and returns the views after
 * `afterMs`.
 */
function captureViews(afterMs: number, cut: boolean) {
  const programs = new Map<string, NodeProgram>();
  const instrumented: typeof notification = {
    ...notification,
    createServer: (context) => {
      const program = notification.createServer(context);
      programs.set(context.env.name, program);
      return program;
    },
  };
  const text = `
name: looks
title: looks
protocol: notification
topology: { servers: [${NAMES.join(', ')}], clients: 1 }
config: { storage: shared, notifiers: 2, receivers: 2 }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: ${afterMs}ms
liveness: none
script:
  - { id: one, at: 10ms, client: c1, do: change, key: x }
  - { id: two, at: 30ms, client: c1, do: change, key: y }
${cut ? 'faults: [{ id: cut, at: 1ms, kind: isolate, target: b2 }]' : ''}`;
  const { result } = runWithMonitor(instrumented, text);
  const reader = notification.createLaneReader!();
  const lanes = new Map<string, LaneState | null>();
  for (const [name, program] of programs)
    lanes.set(
      name,
      reader(program, (id) => NAMES[id]!),
    );
  const tellers = ['n1', 'n2'].map((name) => lanes.get(name)!);
  return { result, programs, lanes, tellers };
}

describe('the view of two notifiers with a shared database', () => {
  it('shows no pending work once everything is delivered', () => {
    const { result, programs, lanes, tellers } = captureViews(500, false);
    expect(view.describe(programs.get('db')!)).toEqual(
      matchMessage('x v1 success #1, y v1 success #1'),
    );
    expect(NAMES.map((name) => view.role(programs.get(name)!))).toEqual([
      'source',
      'database',
      'notifier',
      'notifier',
      'receiver',
      'receiver',
    ]);
    expect(lanes.get('db')).toMatchObject({ tone: 'rest', role: 'database', label: '' });
    expect(tellers.map(({ label }) => label)).toEqual(['', '']);
    expect(lanes.get('b1')!.label).toBe('x v1');
    expect(lanes.get('b2')!.label).toBe('y v1');
    expect(getMetric(result, 'calls')).toBe(2);
    // Each fact needs fsyncs for A's commit, the row, the result and B's commit. One more claims
    // both rows.
    expect(getMetric(result, 'forced-writes')).toBe(9);
  });

  it('shows the pending row, its attempts and the calling notifier', () => {
    // This is between the first call, at about 60 ms, and its timeout 200 ms later.
    const { result, programs, lanes, tellers } = captureViews(150, true);
    expect(view.describe(programs.get('db')!)).toEqual(
      matchMessage('x v1 success #1, y v1 pending #1'),
    );
    expect(lanes.get('db')).toMatchObject({
      tone: 'lead',
      label: 'y v1',
      fields: { table: { 'x v1': 1, 'y v1': 1 }, state: { 'y v1': 'pending' } },
    });
    expect(new Set(tellers.map(({ label }) => label))).toEqual(new Set(['', 'y v1 #1']));
    expect(new Set(tellers.map(({ role }) => role))).toEqual(new Set(['notifier', 'notifying']));
    expect(getMetric(result, 'calls')).toBe(2);
    expect(getMetric(result, 'never-notified')).toBe(1);
  });
});
