import { describe, expect, it } from 'vitest';

import { messaging } from '../../../../src/protocols/messaging/queue/index.ts';
import type { MessagingMonitor } from '../../../../src/protocols/messaging/queue/monitor/monitor.ts';
import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { matchMessage } from '../../../message.ts';

/**
 * Returns the longest time in µs from A's commit to B's effect if every EndTx in the first `lostMs`
 * is lost.
 */
function windowUs(lostMs: number): number {
  let monitor: MessagingMonitor | null = null;
  const instrumented = {
    ...messaging,
    createMonitor: (...parameters: Parameters<typeof messaging.createMonitor>): MessagingMonitor =>
      (monitor = messaging.createMonitor(...parameters)),
  };
  const text = `
name: window
title: window
protocol: messaging
topology: { servers: [a, mq, b], clients: 2 }
config: { immunity: 300ms, checkInterval: 500ms }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 1 }, keys: 2, operations: 5 }
faults:
  - { id: lost, at: 0ms, for: ${lostMs}ms, kind: messages, types: [EndTx], drop: 100% }`;
  const scenario = compileScenario(text, 'window.yaml', { messaging: instrumented });
  runScenario(scenario, { seed: '1' });
  return monitor!.windowMaxUs;
}

describe('the convergence window between A and B', () => {
  it('is bounded by the immunity, the check intervals during the outage and the network latency', () => {
    for (const lostMs of [200, 1_000, 2_000]) {
      const checks = Math.ceil(lostMs / 500) + 1;
      const bound = 300_000 + checks * 500_000 + 100_000;
      expect(windowUs(lostMs)).toBeLessThanOrEqual(bound);
    }
    expect(windowUs(2_000)).toBeGreaterThan(1_000_000);
  });
});

describe('the messaging configuration', () => {
  it('rejects invalid settings', () => {
    expect(() => messaging.parseConfig({}, 4)).toThrow(matchMessage(3, 4));
    expect(() => messaging.parseConfig({ checkInterval: '0s' }, 3)).toThrow(
      matchMessage('checkInterval'),
    );
    expect(() => messaging.parseConfig({ retryTable: [] }, 3)).toThrow(matchMessage('retryTable'));
    expect(() => messaging.parseConfig({ checkMax: 0 }, 3)).toThrow(/at least 1/);
    expect(() => messaging.parseConfig({ pullTimeout: '400ms' }, 3)).toThrow(
      matchMessage('pullHold'),
    );
    expect(() => messaging.parseConfig({ memberTimeout: '1s' }, 3)).toThrow(
      matchMessage('memberTimeout'),
    );
    expect(() => messaging.parseConfig({ replication: 'sync' }, 3)).toThrow(
      matchMessage('replication'),
    );
    expect(() => messaging.parseConfig({ groups: 2, onDead: 'reverse' }, 4)).toThrow(
      matchMessage(),
    );
    expect(() => messaging.parseConfig({ relays: 2 }, 5)).toThrow(matchMessage());
    expect(() => messaging.parseConfig({ mode: 'outbox', instances: 1 }, 4)).toThrow(
      matchMessage('outbox'),
    );
    expect(() => messaging.parseConfig({ producers: 2, instances: 1 }, 5)).toThrow(
      matchMessage('instances', 'one producer'),
    );
    expect(() => messaging.parseConfig({ mode: 'outbox', producers: 2, relays: 1 }, 5)).toThrow(
      matchMessage('relays', 'one producer'),
    );
    expect(() => messaging.parseConfig({ claimLease: '100ms' }, 3)).toThrow(
      matchMessage('sendTimeout'),
    );
    expect(() => messaging.parseConfig({ replicas: 2 }, 5)).toThrow(/from 0 to 1/);
    expect(() => messaging.parseConfig({ workers: 2 }, 4)).toThrow(matchMessage(5, 4));
    expect(() => messaging.parseConfig({ inboxRetention: '61s' }, 3)).toThrow(
      matchMessage('inboxRetention'),
    );
    expect(() => messaging.parseConfig({ inboxRetention: '5m', messageLifetime: '6m' }, 3)).toThrow(
      matchMessage('inboxRetention'),
    );
  });
});
