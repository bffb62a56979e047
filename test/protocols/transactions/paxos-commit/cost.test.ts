import { describe, expect, it } from 'vitest';

import { commit } from '../../../../src/protocols/transactions/two-phase/index.ts';
import { oneOrder as twoPhaseOrder } from '../two-phase/harness.ts';
import { runWithMonitor as watchRun } from '../../monitored-run.ts';
import { oneOrder, runWithMonitor } from './one-order.ts';

const MANAGERS = 3;
const SYNC_AND_LATENCY = { latencyUs: 5_000, syncUs: 1_000 };
/** Message types that the published cost tables do not count. */
const NOT_COUNTED = ['Begin', 'BeginReply', 'Work', 'WorkReply', 'Ack', 'Read', 'ReadReply'];

function count(messages: ReadonlyMap<string, number>): number {
  return [...messages].reduce(
    (sum, [type, sent]) => (NOT_COUNTED.includes(type) ? sum : sum + sent),
    0,
  );
}

// The paper's abstract states that Paxos Commit needs one more message delay than two-phase commit,
// has the same stable-storage delay, and equals two-phase commit for F = 0. The counts (NF + F + 3N
// - 1 messages, N + F + 1 stable writes) are derived from the protocol rules and were not checked
// against the paper's table. There, a resource manager starts the transaction, which saves one
// message.
describe('the fault-free cost of Paxos Commit with three updating resource managers', () => {
  it.each([0, 1, 2])(
    'F = %i: NF + F + 3N messages and N + F + 1 forced writes before the decision',
    (f) => {
      const { monitor } = runWithMonitor(oneOrder(f));
      const { messages } = monitor.metrics;
      expect(count(messages)).toBe(MANAGERS * f + f + 3 * MANAGERS);
      expect(messages.get('Vote')).toBe(MANAGERS * (f + 1));
      expect(messages.get('Accepted') ?? 0).toBe(f);
      const group = Array.from({ length: 2 * f + 1 }, (_, node) => monitor.logs.get(node)!.forces);
      expect(group).toEqual(group.map((_, index) => (index <= f ? 1 : 0)));
      const managers = [0, 1, 2].map((index) => monitor.logs.get(2 * f + 1 + index)!.forces);
      // As in two-phase commit, each forces its yes vote, and the outcome before acknowledging it.
      expect(managers).toEqual([2, 2, 2]);
    },
  );

  it('with F = 0, commits with the same messages as two-phase commit with presumed abort', () => {
    const paxos = runWithMonitor(oneOrder(0)).monitor.metrics.messages;
    const twoPhase = watchRun(commit, twoPhaseOrder('')).monitor.metrics.messages;
    expect(Object.fromEntries(paxos)).toEqual(Object.fromEntries(twoPhase));
  });

  it('with F = 0, aborts with the same messages as two-phase commit', () => {
    const overdraft = (text: string) => text.replace('price: 7', 'price: 700');
    const paxos = runWithMonitor(overdraft(oneOrder(0))).monitor.metrics.messages;
    const twoPhase = watchRun(commit, overdraft(twoPhaseOrder(''))).monitor.metrics.messages;
    expect(Object.fromEntries(paxos)).toEqual(Object.fromEntries(twoPhase));
  });

  it('with F > 0, adds one message delay and no sequential disk write to two-phase commit', () => {
    const latencyUs = (result: ReturnType<typeof runWithMonitor>['result']): number => {
      const [order] = result.history.operations();
      return order!.completeTimeUs - order!.invokeTimeUs;
    };
    const twoPhaseUs = latencyUs(watchRun(commit, twoPhaseOrder('')).result);
    expect(latencyUs(runWithMonitor(oneOrder(0)).result)).toBe(twoPhaseUs);
    for (const f of [1, 2])
      expect(latencyUs(runWithMonitor(oneOrder(f)).result)).toBe(
        twoPhaseUs + SYNC_AND_LATENCY.latencyUs,
      );
  });
});
