import { expect, test } from 'vitest';
import { compileScenario, PROTOCOLS, runScenario } from '../../src/scenario/index.ts';

test.each(['raft', 'multi-paxos'])(
  'the log order decides a %s run with many clients and timeouts',
  (protocol) => {
    const document = {
      name: 'many-clients',
      protocol,
      topology: { servers: 3, clients: 100 },
      duration: '1s',
      network: { loss: '10%' },
      config: { operationTimeout: '150ms', attemptTimeout: '100ms' },
      workload: { mix: { read: 4, write: 2, cas: 1, append: 1, delete: 1 }, keys: 2 },
    };
    const scenario = compileScenario(JSON.stringify(document), 'many-clients.json', PROTOCOLS);
    const { properties, history } = runScenario(scenario, { seed: '1' });
    expect(history.operations().filter(({ status }) => status === 'info').length).toBeGreaterThan(
      20,
    );
    expect(history.columns.processes).toHaveLength(100);
    const { verdict, procedure } = properties.find(({ name }) => name === 'linearizable')!;
    expect(verdict).toBe('holds');
    expect(procedure).toMatch(/reported/);
    expect(procedure).not.toMatch(/search/);
  },
);
