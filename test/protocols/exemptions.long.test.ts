import { describe, expect, it } from 'vitest';

import { formatRun, PLAIN } from '../../src/report/index.ts';
import type { RunResult } from '../../src/scenario/run/run-result.ts';
import { matchMessage } from '../message.ts';
import { acceptRisks, excusedOf, runText, violatedOf } from './run-text.ts';

const runAccepting = (text: string, seed?: string) => runText(acceptRisks(text), seed);

function getMessage({ properties }: RunResult, name: string): string {
  return properties.find((property) => property.name === name)!.sentence;
}

describe('a violation that the protocol permits is exempted with a reason', () => {
  const REMOVED = `protocol: raft
topology: { servers: [n0, n1, n2, n3], clients: 1 }
network: { latency: 5ms }
duration: 12s
idle: 6s
liveness: { check: reads }
workload: { mix: { write: 1 } }
faults:
  - { id: n1-leads, at: 10ms, kind: fire-timer, target: n1, timer: election }
  - { id: away, at: 1s, kind: isolate, target: n0, for: 4s }
  - { id: remove, at: 2s, kind: fire-timer, target: n1, timer: operator-reconfigure }
`;

  it('Raft without pre-vote: a removed server may keep disrupting the leader', () => {
    const run = runAccepting(`${REMOVED}config: { reconfigureEvery: 60s, checkQuorum: true }`, '3');
    expect(violatedOf(run)).toEqual([]);
    expect(getMessage(run, 'terms-settle')).toEqual(matchMessage('n0'));
  });

  it('Raft with pre-vote: a removed server causes no disruption, so the property is checked', () => {
    const run = runAccepting(`${REMOVED}config: { reconfigureEvery: 60s, preVote: true }`, '3');
    expect(violatedOf(run)).toEqual([]);
    expect(getMessage(run, 'terms-settle')).toBe('');
  });

  const PARTITIONED = `protocol: three-phase
topology: { servers: 4, clients: 3 }
duration: 5s
workload: { mix: { transfer: 3, order: 1, audit: 1, read: 1 }, keys: 2 }
nemesis: default
`;

  it('three-phase commit: a partition is indistinguishable from a crash', () => {
    const run = runAccepting(PARTITIONED, '32');
    expect(violatedOf(run)).toEqual([]);
    expect(getMessage(run, 'agreement')).toEqual(matchMessage('three-phase'));
  });

  it('a property that the scenario expects to fail is still checked', () => {
    const run = runAccepting(`${PARTITIONED}properties: { agreement: violated }`, '32');
    expect(violatedOf(run)).toContain('agreement');
  });
});

describe('a disk that is restored from a backup', () => {
  const RESTORED = `protocol: raft
topology: { servers: [a, b, c], clients: [c1, c2] }
network: { latency: 5ms }
duration: 4s
script:
  - { at: 500ms, client: c1, do: write, key: x, value: 1 }
  - { at: 1500ms, client: c2, do: write, key: x, value: 2 }
  - { at: 3s, client: c1, do: read, key: x }
faults:
  - { at: 10ms, kind: fire-timer, target: a, timer: election }
  - { at: 1s, kind: partition, groups: [[a, c1], [b, c, c2]] }
  - { at: 700ms, for: 10ms, kind: disk-restore, target: c, to: 400ms }
`;

  it('excuses what its node lacks at the restart, and the headline says so', () => {
    const run = runAccepting(RESTORED);
    expect([violatedOf(run), excusedOf(run)]).toEqual([[], ['recovery-is-faithful']]);
    expect(formatRun(run, PLAIN, false)[0]).toContain('excused');
  });

  it('does not excuse a later bug', () => {
    expect(violatedOf(runAccepting(`${RESTORED}bug: local-leader-read`))).toContain(
      'reads-are-fresh',
    );
  });
});

describe('a leader whose followers reject reordered messages', () => {
  it('does not resend its whole log after every rejection', () => {
    const { messages, operations } = runAccepting(`protocol: raft
topology: { servers: 4, clients: 6 }
config: { entriesPerAppend: 1, preVote: true, syncsInFlight: 4 }
network: { latency: [500us, 2ms] }
duration: 1s
workload: { mix: { write: 1 }, think: [1ms, 5ms] }
faults:
  - { id: leads, at: 10ms, kind: fire-timer, target: n2, timer: election }
  - { id: away, at: 200ms, kind: isolate, target: n1, for: 400ms }`);
    const writes = operations.get('write')!.ok;
    expect(writes).toBeGreaterThan(100);
    expect(messages.sent / writes).toBeLessThan(400);
  });
});
