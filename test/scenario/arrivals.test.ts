import { describe, expect, it } from 'vitest';

import type { Operation } from '../../src/history/history.ts';
import { matchMessage } from '../message.ts';
import { runToy } from './run-toy.ts';

const OPEN_WORKLOAD =
  'workload: { mix: { read: 1, write: 1 }, keys: 3, arrivals: { perSecond: 500 } }';

const listInvocations = (operations: readonly Operation[]): unknown[] =>
  operations.map(({ invokeTimeUs, f, key, input }) => [invokeTimeUs, f, key, input]);

describe('an open-loop workload', () => {
  it('sends the same requests to a slow and a fast system', () => {
    const lines = [OPEN_WORKLOAD, 'liveness: none'];
    const quick = runToy(lines).history.operations();
    const slow = runToy([...lines, 'capacity: { service: 9ms }']).history.operations();
    expect(quick.length).toBeGreaterThan(70);
    expect(listInvocations(slow)).toEqual(listInvocations(quick));
    const answered = (all: readonly Operation[]): number =>
      all.filter(({ status }) => status === 'ok').length;
    expect(answered(slow)).toBeLessThan(answered(quick) / 2);
  });

  it("includes the time queued at the client in an operation's latency", () => {
    const { history } = runToy([
      'topology: { servers: 1, clients: 1 }',
      'workload: { mix: { write: 1 }, arrivals: { at: [10ms, 10ms, 10ms] } }',
    ]);
    const times = history
      .operations()
      .filter(({ f }) => f === 'write')
      .map(({ invokeTimeUs, completeTimeUs }) => [invokeTimeUs, completeTimeUs]);
    expect(times).toEqual([
      [10_000, 12_000],
      [10_000, 14_000],
      [10_000, 16_000],
    ]);
  });

  it('adds one event for each request that waits for a paused client', () => {
    const run = (perSecond: number) =>
      runToy([
        'topology: { servers: 1, clients: 1 }',
        `workload: { mix: { write: 1 }, arrivals: { perSecond: ${perSecond} } }`,
        'faults: [{ at: 1ms, kind: pause, target: [c1] }]',
      ]);
    const [few, many] = [run(100), run(2_000)];
    const added = many.history.operations().length - few.history.operations().length;
    expect(added).toBeGreaterThan(100);
    expect((many.events - few.events) / added).toBeLessThan(2);
  });

  it('records an operation that was never sent as failed', () => {
    const { history } = runToy([
      'topology: { servers: 1, clients: 1 }',
      'bug: mute',
      'workload: { mix: { write: 1 }, arrivals: { at: [150ms, 151ms, 152ms] } }',
    ]);
    const ends = history.operations().map(({ f, status, error }) => [f, status, error]);
    expect(ends.slice(0, 3)).toEqual([
      ['write', 'info', 'timeout'],
      ['write', 'fail', matchMessage()],
      ['write', 'fail', matchMessage()],
    ]);
  });
});
