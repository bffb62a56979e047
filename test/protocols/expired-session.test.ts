import { expect, it } from 'vitest';

import { compileScenario, PROTOCOLS, runScenario } from '../../src/scenario/index.ts';

it.each(['[n1, n2]', '[n1, n3]', '[n2, n3]'])(
  'writes with short sessions while only %s can be reached',
  (heal) => {
    const cut = ['n1', 'n2', 'n3'].find((name) => !heal.includes(name))!;
    const text = `
protocol: raft
topology: { servers: 3, clients: 3 }
config: { reads: readIndex, followerReads: true, sessions: true, sessionExpiry: 40ms }
network: { latency: 1ms }
duration: 600ms
workload: { mix: { delete: 1 } }
liveness: { heal: ${heal}, left: { ${cut}: down } }
`;
    const { properties } = runScenario(compileScenario(text, 'a.yaml', PROTOCOLS), { seed: '1' });
    expect(properties.find(({ name }) => name === 'liveness')!.verdict).toBe('holds');
  },
);
