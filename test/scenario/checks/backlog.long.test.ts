import { describe, expect, it } from 'vitest';

import { toRunSubject } from '../../../src/scenario/model/subject.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { listViolations, readSubject } from '../../../src/search/index.ts';
import { adjustLivenessBound } from '../../../src/search/strategies/swarm-liveness.ts';

const run = (text: string, protocols = PROTOCOLS) =>
  runScenario(compileScenario(text, 'backlog.yaml', protocols), { seed: '1' });
const listViolated = (result) => listViolations(result).map(({ property }) => property);

const PAXOS = `
protocol: multi-paxos
config: { slotsPerMessage: 1 }
duration: 4s
workload: { mix: { write: 1 }, think: [1ms, 5ms] }
faults: [{ at: 400ms, kind: kill, target: leader }]
`;
const RAFT = `
protocol: raft
topology: { servers: 3, clients: 3 }
config: { inflightEntries: 1 }
network: { latency: 20ms }
duration: 10s
workload: { mix: { write: 1 }, think: [1ms, 5ms] }
faults: [{ at: 400ms, kind: kill, target: n1 }]
`;
const OUTBOX = `
protocol: messaging
topology: { servers: [a, mq, b], clients: 8 }
config: { mode: outbox, queues: 1, threads: 1, retryTable: [100ms] }
network: { latency: 10ms }
disk: { sync: 20ms }
duration: 10s
workload: { mix: { transfer: 1 }, think: [1ms, 5ms] }
faults: [{ at: 100ms, kind: kill, target: b }]
`;

describe('the liveness bound', () => {
  it.each([
    ['servers-catch-up', PAXOS],
    ['logs-converge', RAFT],
  ])('waits for %s while the backlog shrinks', (property, text) => {
    expect(listViolated(run(text))).toEqual([]);
    expect(listViolated(run(`${text}liveness: { extend: false }`))).toEqual([property]);
  });

  it('waits for a consumer that is working through its queue', () => {
    expect(listViolated(run(`${OUTBOX}liveness: 1s`))).toEqual(['consumed-in-the-end']);
    expect(listViolated(run(`${OUTBOX}liveness: { within: 1s, extend: true }`))).toEqual([]);
  });

  it('is a deadline if it is stated, but not for generated settings', () => {
    const stated = `${PAXOS}liveness: 6s`;
    expect(listViolated(run(stated))).toEqual(['servers-catch-up']);
    const { document } = readSubject(stated, 'backlog.yaml');
    const { liveness } = adjustLivenessBound(document, toRunSubject(PROTOCOLS['multi-paxos']));
    expect(listViolated(run(`${PAXOS}liveness: ${JSON.stringify(liveness)}`))).toEqual([]);
  });

  it.each([
    ['stays', () => 5, 5],
    ['grows', (sample) => sample, 5],
    ['oscillates', (sample) => 5 + (sample % 2), 10],
  ])('expires if the backlog %s', (_, count, seconds) => {
    let samples = 0;
    const stuck = {
      ...PROTOCOLS.raft,
      name: 'stuck',
      listPending: () => [
        { invariant: 'logs-converge', sentence: 'stuck', because: [], nodes: [] },
      ],
      countBacklog: () => count((samples += 1)),
    };
    const result = run('protocol: stuck\nduration: 1s\nworkload: { mix: { write: 1 } }', { stuck });
    expect(listViolated(result)).toEqual(['logs-converge']);
    expect(result.world.simulation.nowUs / 1e6).toBeCloseTo(1 + seconds, 1);
  });

  it('cannot be extended for a protocol that reports no backlog', () => {
    expect(() =>
      run('protocol: etcd\ntopology: { servers: 4 }\nduration: 1s\nliveness: { extend: true }'),
    ).toThrow('liveness.extend');
  });
});
