import { describe, expect, it } from 'vitest';

import { CommitClient, commit } from '../../../../src/protocols/transactions/two-phase/index.ts';
import type { CommitMessage } from '../../../../src/protocols/transactions/two-phase/messages.ts';
import { XA } from '../../../../src/protocols/transactions/two-phase/xa.ts';
import type { OperationRequest } from '../../../../src/protocols/kit/protocol.ts';
import { getMetric, runWithMonitor, withVerdict } from '../../monitored-run.ts';
import { oneOrder } from './harness.ts';

/** Runs an order while a non-participant sends `forged` to every server. */
function runWith(forged: readonly CommitMessage[]) {
  class Stranger extends CommitClient {
    override perform(_operation: OperationRequest, token: number): void {
      const { env, servers } = this.context;
      for (const server of servers) for (const message of forged) env.send(server, message);
      this.context.complete(token, { type: 'ok', value: null });
    }
  }
  const text = oneOrder('')
    .replace('clients: 1', 'clients: 2')
    .replace('script:', 'script:\n  - { at: 110ms, client: c2, do: read, key: x }');
  const withStranger = {
    ...commit,
    createClient: (context: Parameters<typeof commit.createClient>[0]) =>
      context.env.name === 'c2' ? new Stranger(context) : commit.createClient(context),
  };
  return runWithMonitor(withStranger, text);
}

const LIVE = 'n1.1.1';
const UNKNOWN = 'n1.1.99';

describe('messages from a non-participant during an order', () => {
  it('an unsolicited vote, work reply and acknowledgement are ignored', () => {
    const { result } = runWith([
      { type: 'Vote', gid: LIVE, vote: 'no' },
      { type: 'WorkReply', gid: LIVE, status: 'failed', code: XA.RBROLLBACK, amounts: {} },
      { type: 'Ack', gid: LIVE, outcome: 'abort', code: XA.OK },
    ]);
    expect(withVerdict(result, 'violated')).toEqual([]);
    expect(getMetric(result, 'committed')).toBe(1);
  });

  it('calls for an unknown branch change nothing', () => {
    const { result, monitor } = runWith([
      { type: 'Prepare', gid: UNKNOWN, peers: [] },
      { type: 'Decision', gid: UNKNOWN, outcome: 'commit', ack: true, presumed: false },
      { type: 'OnePhase', gid: UNKNOWN },
      { type: 'Forget', gid: UNKNOWN },
      { type: 'Inquiry', gid: UNKNOWN },
    ]);
    expect(withVerdict(result, 'violated')).toEqual([]);
    expect(getMetric(result, 'committed')).toBe(1);
    // Three resource managers get the calls twice, during and after the run. They vote no and
    // return XAER_NOTA for both commits.
    expect(monitor.metrics.messages.get('Vote')).toBe(3 + 2 * 3);
    expect(monitor.metrics.messages.get('Ack')).toBe(3 + 2 * 6);
  });

  it('work with an existing transaction id is not executed', () => {
    const { result } = runWith([
      {
        type: 'Work',
        gid: LIVE,
        request: 'another',
        changes: [{ account: 'x', delta: 50 }],
        reads: [],
      },
    ]);
    expect(withVerdict(result, 'violated')).toEqual([]);
    expect(getMetric(result, 'committed')).toBe(1);
  });

  it('duplicate work after a read-only vote does not reopen the branch', () => {
    const { result, monitor } = runWith([
      {
        type: 'Work',
        gid: UNKNOWN,
        generation: 1,
        request: 'c2/9',
        changes: [],
        reads: ['untouched'],
      },
      { type: 'Prepare', gid: UNKNOWN, peers: [] },
      {
        type: 'Work',
        gid: UNKNOWN,
        generation: 1,
        request: 'c2/9',
        changes: [],
        reads: ['untouched'],
      },
    ]);
    expect(withVerdict(result, 'violated')).toEqual([]);
    // Each of the three resource managers replies to the first Work and to no duplicate, even after
    // the run.
    const without = runWith([]).monitor.metrics.messages.get('WorkReply')!;
    expect(monitor.metrics.messages.get('WorkReply')).toBe(without + 3);
  });
});
