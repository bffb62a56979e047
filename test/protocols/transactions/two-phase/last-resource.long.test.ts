import { describe, expect, it } from 'vitest';

import { commit } from '../../../../src/protocols/transactions/two-phase/index.ts';
import { matchMessage } from '../../../message.ts';
import { getConfigError } from '../../config-error.ts';
import { crashSweep, getMetric, withVerdict } from '../../monitored-run.ts';
import { oneOrder, runWithMonitor } from './harness.ts';

const LAST = 'lastResource: true';

describe('last resource commit', () => {
  it('commits the last resource after the other two have voted, which decides the transaction', () => {
    const { result, monitor } = runWithMonitor(oneOrder(LAST));
    expect(withVerdict(result, 'violated')).toEqual([]);
    expect(getMetric(result, 'committed')).toBe(1);
    const sent = (type: string) => monitor.metrics.messages.get(type) ?? 0;
    expect([sent('Prepare'), sent('Vote'), sent('OnePhase'), sent('Decision')]).toEqual([
      2, 2, 1, 2,
    ]);
  });

  it('aborts the whole transaction if the last resource has lost its work', () => {
    const { result } = runWithMonitor(
      oneOrder(
        LAST,
        'faults: [{ id: k, when: { message: OnePhase, on: sent }, kind: kill, target: n4, for: 1ms }]',
      ),
    );
    expect(withVerdict(result, 'violated')).toEqual([]);
    expect(getMetric(result, 'committed')).toBe(0);
  });

  it.each(['abort', 'nothing', 'commit'])(
    'with presumed %s, violates no property with a crash during the transaction',
    (presume) => {
      for (const node of ['n1', 'n2', 'n4']) {
        const order = (faults: string) => oneOrder(`${LAST}, presume: ${presume}`, faults);
        const { runs, broken } = crashSweep(commit, order, node, 150, 12);
        expect(broken).toEqual([]);
        expect(runs).toBeGreaterThan(20);
      }
    },
  );

  it('is rejected if one-phase commit is off', () => {
    const input = { lastResource: true, onePhase: false };
    expect(getConfigError(() => commit.parseConfig(input, 3))).toEqual(
      matchMessage('lastResource:'),
    );
  });
});
