import { describe, expect, it } from 'vitest';

import { Spans } from '../../../src/protocols/transactions/common/spans.ts';
import { formatRun as textOf } from '../../../src/report/text/run-text.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { getOutcome } from '../../../src/scenario/run/run-result.ts';
import { matchMessage } from '../../message.ts';
import { runText } from '../../protocols/run-text.ts';
import { property } from '../run-toy.ts';

/** The coordinator forgets a transaction that two databases have prepared. */
const ORPHAN = `protocol: commit
topology: { servers: [tm, pg1, pg2], clients: 2 }
config: { recoveryPeriod: 0s, termination: wait }
network: { latency: [1ms, 2ms] }
duration: 8s
liveness: none
script: [{ id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }]
faults: [{ id: dies, when: { mark: prepared, node: pg1 }, kind: kill, target: tm, for: 1s }]`;

describe('work that is pending at the end of a run', () => {
  it('counts towards in-doubt-max if a branch is still in doubt', () => {
    const result = runText(
      `${ORPHAN}\nrequire: { outcomes: { t: info }, metrics: { in-doubt-max: { atMost: 1s } } }`,
    );
    expect(getOutcome(result.properties)).toBe('failed');
    expect(property(result, 'expectations-met').sentence).toEqual(
      matchMessage('in-doubt-max', '1.000 s', /7\.\d+ s/),
    );
  });

  const measured = (lines: string, name: string): number =>
    runText(lines).figures.find((figure) => figure.name === name)!.value / 1_000_000;

  it("counts towards orphan-life-max if a dead holder's lock remains", () => {
    const lines = `protocol: redlock
topology: { servers: 4, clients: 1 }
config: { ttl: 30s }
duration: 8s
liveness: none
script: [{ at: 1s, client: c1, do: increment, key: x }]
faults: [{ id: dies, when: { mark: acquired, node: c1 }, kind: kill, target: c1 }]`;
    expect(measured(lines, 'orphan-life-max')).toBeCloseTo(7, 0);
    expect(measured(lines.replace(/\nfaults.*/, ''), 'orphan-life-max')).toBe(0);
  });

  it('counts towards dead-waiter-max if a dead client is still queued', () => {
    const lines = `protocol: redlock
topology: { servers: 2, clients: 2 }
config: { allowEven: true, fair: true, fairWait: 30s, ttl: 30s, hold: 20s, retryCount: -1 }
duration: 8s
liveness: none
script:
  - { at: 1s, client: c1, do: increment, key: x }
  - { at: 2s, client: c2, do: increment, key: x }
faults: [{ id: dies, at: 3s, kind: kill, target: c2 }]`;
    expect(measured(lines, 'dead-waiter-max')).toBeCloseTo(5, 1);
    expect(measured(lines.replace(/\nfaults.*/, ''), 'dead-waiter-max')).toBe(0);
  });

  it('counts towards handover-max if a client still waits for a free lock', () => {
    const lines = `protocol: etcd
topology: { servers: 4, clients: 2 }
config: { hold: 1s, requestTimeout: 30s }
duration: 8s
liveness: none
script:
  - { at: 2s, client: c1, do: increment, key: x }
  - { at: 2500ms, client: c2, do: increment, key: x }
faults:
  - { id: cut, at: 2800ms, kind: isolate, target: c2 }`;
    expect(measured(lines, 'handover-max')).toBeCloseTo(5, 0);
    expect(measured(lines.replace(/\nfaults[^]*/, ''), 'handover-max')).toBeLessThan(0.5);
  });

  it('does not violate a recovery property if there is no liveness phase', () => {
    const result = runText(`${ORPHAN}\nrequire: { outcomes: { t: info } }`);
    expect(property(result, 'termination').notJudged).toEqual(matchMessage('liveness', 'none'));
    expect(textOf(result, PLAIN, true).join('\n')).toMatch(/ termination +skipped: .*liveness/);
    const declared = runText(
      `${ORPHAN}\nrequire: { outcomes: { t: info } }\nproperties: { termination: holds }`,
    );
    expect(property(declared, 'termination').verdict).toBe('vacuous');
  });
});

it('open spans are measured, unless a crash discarded them', () => {
  const spans = new Spans();
  spans.begin('a', 10);
  spans.end('a', 20);
  spans.begin('b', 20);
  spans.begin('c', 30);
  expect(spans.measure(50)).toEqual({ count: 3, maxUs: 30, meanUs: 20 });
  expect(spans.measure(50, (name) => name !== 'b')).toEqual({ count: 2, maxUs: 20, meanUs: 15 });
  spans.forget((name) => name === 'c');
  expect(spans.measure(50)).toEqual({ count: 2, maxUs: 30, meanUs: 20 });
});
