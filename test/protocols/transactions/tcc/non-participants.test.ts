import { describe, expect, it } from 'vitest';

import { tcc } from '../../../../src/protocols/transactions/tcc/index.ts';
import type { TccMessage } from '../../../../src/protocols/transactions/tcc/messages.ts';
import { runWithMonitor, withVerdict } from '../../monitored-run.ts';

const TEXT = `
name: stranger
title: a transfer and a non-participant
protocol: tcc
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 2s
script:
  - { at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
  - { at: 106ms, client: c2, do: read, key: x }`;

function runWith(forged: readonly TccMessage[]) {
  const withStranger = {
    ...tcc,
    createClient: (context: Parameters<typeof tcc.createClient>[0]) =>
      context.env.name === 'c2'
        ? {
            perform(_operation: unknown, token: number): void {
              for (const server of context.servers)
                for (const message of forged) context.env.send(server, message);
              context.complete(token, { type: 'ok', value: null });
            },
          }
        : tcc.createClient(context),
  };
  const watched = runWithMonitor(withStranger, TEXT);
  const transfer = watched.result.history.operations().find(({ f }) => f === 'transfer')!;
  return { ...watched, transfer };
}

const LIVE = 'n1.1.1';

describe('messages from a non-participant during a transfer', () => {
  it('a failed Try reply does not cancel the transfer', () => {
    const { result, transfer } = runWith([{ type: 'TryReply', gid: LIVE, ok: false }]);
    expect(withVerdict(result, 'violated')).toEqual([]);
    expect(transfer.status).toBe('ok');
  });

  it('a Confirm and a Cancel without a Try change nothing', () => {
    const changes = [{ account: 'x', delta: -30 }];
    const { result, transfer, monitor } = runWith([
      { type: 'Confirm', gid: 'n1.1.99', changes },
      { type: 'Cancel', gid: 'n1.1.98', changes },
    ]);
    expect(withVerdict(result, 'violated')).toEqual([]);
    expect(transfer.status).toBe('ok');
    // Three services reply to each forged call three times, once for each read. Two more replies
    // confirm the transfer.
    expect(monitor.messages.get('ConfirmReply')).toBe(2 + 3 * 3);
    expect(monitor.messages.get('CancelReply')).toBe(3 * 3);
  });
});
