import { expect, it } from 'vitest';

import { runText } from './run-text.ts';

const scenario = (protocol: string, crash: string): string => `
protocol: ${protocol}
topology: { servers: 1, clients: 1 }
network: { latency: 1ms }
disk: { sync: 10ms, unsynced: none }
duration: 3s
script: [{ id: w, at: 1s, client: c1, do: write, key: x, value: 1 }]
faults: [${crash}]
`;

it.each(
  ['raft', 'multi-paxos'].flatMap((protocol) => [3, 12, 25].map((atMs) => ({ protocol, atMs }))),
)(
  'a $protocol server that loses power $atMs ms after its first start rejoins the cluster',
  ({ protocol, atMs }) => {
    const early = `{ id: early, at: ${atMs}ms, kind: power-loss, target: n1, for: 1ms, mayMiss: true }`;
    const { history } = runText(scenario(protocol, early), '1');
    expect(history.operation(0).status).toBe('ok');
  },
);

it.each(['raft', 'multi-paxos'])(
  'a %s server that later loses its disk does not rejoin, because it has lost its promises',
  (protocol) => {
    const late = '{ id: late, at: 500ms, kind: disk-loss, target: n1, for: 1ms }';
    const { history } = runText(scenario(protocol, late), '1');
    expect(history.operation(0).status).not.toBe('ok');
  },
);
