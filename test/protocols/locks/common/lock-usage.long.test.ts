import { describe, expect, it } from 'vitest';

import { LockUsage } from '../../../../src/protocols/locks/common/lock-usage.ts';
import type { RunResult } from '../../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { bundled } from '../../../bundled/bundled.ts';

const INCREMENT = { f: 'increment', key: 'x', value: undefined };
const READ = { f: 'read', key: 'x', value: undefined };

function createUsage() {
  const clock = { us: 0 };
  return { clock, usage: new LockUsage(() => clock.us) };
}

const run = (name: string, change?: (text: string) => string) =>
  runScenario(bundled(name, change), { seed: '1' });
const getMetric = ({ figures }: RunResult, metric: string) =>
  figures.find(({ name }) => name === metric)!.value;

describe('LockUsage', () => {
  it('measures the rate from the first request to the end of the last operation', () => {
    const { clock, usage } = createUsage();
    clock.us = 5_000_000;
    usage.operationBegan(1, INCREMENT);
    clock.us = 6_000_000;
    usage.granted(1, 'x', 1);
    clock.us = 9_000_000;
    usage.operationEnded(1);
    clock.us = 60_000_000;
    expect(usage.measure()).toMatchObject({ 'grants-per-second': 0.3, 'wait-max': 1_000_000 });
  });

  it('includes the waits that failed or never ended', () => {
    const { clock, usage } = createUsage();
    usage.operationBegan(1, INCREMENT);
    usage.operationBegan(2, INCREMENT);
    clock.us = 100;
    usage.operationEnded(1);
    clock.us = 700;
    expect(usage.measure()).toMatchObject({ grants: 0, 'wait-median': 100, 'wait-max': 700 });
  });

  it('ignores a final read, but not a read that began before the heal', () => {
    const { usage } = createUsage();
    usage.operationBegan(1, READ);
    usage.healed();
    usage.operationBegan(2, READ);
    for (const client of [1, 2]) {
      usage.notified(client);
      usage.granted(client, 'x', client);
    }
    expect(usage.measure()).toMatchObject({ grants: 1, notifications: 1, 'holders-max': 1 });
    usage.operationEnded(1);
    expect(usage.isMeasuring).toBe(false);
  });
});

it.each(['redlock/watchdog-long-hold', 'zookeeper/zk-lost-wakeup-race', 'etcd/etcd-clean-release'])(
  '%s counts one grant for each of its two operations',
  (name) => {
    expect(getMetric(run(name), 'grants')).toBe(2);
  },
);

it('the wait for a semaphore does not end at its internal mutex', () => {
  // The fifth client waits for two critical sections of 300 ms.
  expect(getMetric(run('zookeeper/zk-semaphore'), 'wait-max')).toBeGreaterThan(600_000);
});

it('the no-herd violation reports the largest herd', () => {
  const { sentence } = run('zookeeper/zk-herd').properties.find(({ name }) => name === 'no-herd')!;
  expect(sentence).toContain('woke 19 contenders');
});

it('a herd is reported even if its queue never drains', () => {
  const result = run('zookeeper/zk-herd', (text) => text.replace('c1: 700ms', 'c1: 50s'));
  expect(result.properties.find(({ name }) => name === 'no-herd')!.verdict).toBe('violated');
});
