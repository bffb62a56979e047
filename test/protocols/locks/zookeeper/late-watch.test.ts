import { expect, it } from 'vitest';

import { runText, violatedOf } from '../../run-text.ts';

// c2 gives up and queues again behind c3, before its request to watch the znode of c1 arrives.
const LATE_WATCH = `
protocol: zookeeper
topology: { servers: 4, clients: 3 }
config: { acquireTimeout: 300ms, holds: { c1: 1s } }
network: { latency: 2ms }
duration: 3s
liveness: none
script:
  - { at: 1500ms, client: c1, do: increment, key: x }
  - { at: 1550ms, client: c3, do: increment, key: x }
  - { at: 1600ms, client: c2, do: increment, key: x }
  - { at: 1920ms, client: c3, do: increment, key: x }
  - { at: 1960ms, client: c2, do: increment, key: x }
faults:
  - { at: 1850ms, for: 50ms, kind: late, from: c2, types: [GetData], reorder: 100%, delay: 200ms }
`;

it('does not blame a contender for the late watch of an earlier one', () => {
  expect(violatedOf(runText(LATE_WATCH))).toEqual([]);
});

it('does not count the late watch of a client that has left the queue as a herd', () => {
  const text = LATE_WATCH.replace(/.*1960ms.*\n/, '').replace('1920ms', '2400ms');
  expect(violatedOf(runText(text))).toEqual([]);
});
