import { expect, it } from 'vitest';

import { compileScenario, PROTOCOLS, runScenario } from '../../../../src/scenario/index.ts';

const COPY_AFTER_EXPIRY = `
protocol: raft
topology: { servers: [a], clients: [c1, c2] }
config: { sessionExpiry: 1s }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 2s
script:
  - { at: 400ms, client: c1, do: write, key: x, value: 1 }
  - { at: 600ms, client: c1, do: write, key: x, value: 2 }
  - { at: 1s, client: c2, do: read, key: x }
faults:
  - { at: 590ms, kind: message, from: c1, to: a, type: ClientRequest, nth: 1, arrives: [605ms, 700ms] }
  - { at: 590ms, kind: message, from: a, to: c1, type: ClientReply, nth: 1, arrives: [] }
  - { at: 650ms, kind: clock-step, target: a, by: 1500ms }
`;

const BACKLOG_OF_CHUNKS = `
protocol: raft
topology: { servers: 2, clients: 2 }
config: { snapshotEvery: 8, learners: 1, requests: forward, heartbeat: 30ms }
network: { latency: [ 1ms, 40ms ], loss: 5% }
disk: { sync: 10ms }
duration: 4s
liveness: { extend: true, within: 7s }
script:
  - { at: 300ms, client: c1, do: cas, key: y, value: [ null, 1 ] }
  - { at: 500ms, client: c2, do: cas, key: y, value: [ null, 2 ] }
faults:
  - { at: 200ms, kind: one-way, from: clients, to: random 1, for: 1.9s }
  - { at: 1s, kind: clog, from: n1, to: servers, for: 500ms }
  - { at: 1.5s, kind: clog, from: leader, to: servers, for: 1.5s }
  - { at: 2.7s, kind: clog, from: n1, to: servers, for: 400ms }
  - { at: 3.1s, kind: clog, from: n1, to: servers, for: 900ms }
`;

const LATE_OVERWRITE = `
protocol: raft
topology: { servers: 3, clients: [ c4 ] }
config: { sessions: false }
disk: { sync: 10ms, unsynced: subset }
duration: 2.336s
liveness: none
script:
  - { at: 40ms, client: c4, do: write, key: x, value: 2 }
  - { at: 1.4s, client: c4, do: append, key: x, value: "7 " }
  - { at: 1.6s, client: c4, do: delete, key: x }
faults:
  - { when: { disk: sync }, kind: crash-loop, target: n1, restarts: 3, for: 10ms }
  - { when: { disk: sync, nth: 2 }, kind: crash-loop, target: n2, restarts: 4, for: 370ms }
  - { when: { disk: sync, nth: 3 }, kind: crash-loop, target: n3, restarts: 3, for: 290ms }
  - { when: { disk: sync, nth: 4 }, after: 100ms, kind: crash-loop, target: n1, restarts: 3, for: 100ms }
  - { when: { disk: sync, nth: 20 }, kind: crash-loop, target: n1, for: 100ms }
  - { when: { disk: sync, nth: 25 }, kind: crash-loop, target: n3, restarts: 4, for: 10ms }
  - { when: { disk: sync, nth: 32 }, after: 0us, kind: crash-loop, target: n1, restarts: 3, for: 100ms }
  - { when: { disk: sync, nth: 40 }, kind: crash-loop, target: n3, restarts: 3, for: 10ms }
  - { when: { disk: sync, nth: 45 }, kind: crash-loop, target: n1, restarts: 1, for: 300ms }
  - { when: { message: AppendEntries, nth: 5 }, kind: isolate, target: [ n3, c4 ], for: 300ms }
  - { when: { mark: leader, nth: 3 }, kind: isolate, target: n2, until: { when: { mark: leader }, after: 100ms } }
  - { when: { message: AppendEntriesReply, nth: 4 }, after: 0us, kind: crash-loop, target: n1, restarts: 1, for: 100ms }
  - { when: { message: AppendEntriesReply, nth: 5 }, after: 12ms, kind: crash-loop, target: n2, restarts: 3, for: 380ms }
  - { when: { message: AppendEntriesReply, nth: 5 }, after: 400ms, kind: crash-loop, target: n2, restarts: 1, for: 100ms }
`;

const run = (text, seed = '1') =>
  runScenario(compileScenario(text, 'case.yaml', PROTOCOLS), { seed });
const listViolated = ({ world }) => world.violations.map(({ invariant }) => invariant);

it('reports an unknown outcome if a copy of an applied write finds its session expired', () => {
  const result = run(COPY_AFTER_EXPIRY);
  expect(listViolated(result)).toEqual([]);
  expect(result.history.operations()[1].status).toBe('info');
  expect(listViolated(run(`${COPY_AFTER_EXPIRY}bug: expiry-is-failure`))).toEqual([
    'failures-have-no-effect',
  ]);
});

it('does not mistake the replies to a backlog of requests for a stuck transfer', () => {
  expect(listViolated(run(BACKLOG_OF_CHUNKS, '12833'))).toEqual([]);
});

it('accepts an unsynced overwrite that only a second recovery finds', () => {
  expect(listViolated(run(LATE_OVERWRITE, '11020'))).toEqual([]);
});
