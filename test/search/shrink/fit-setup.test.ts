import { expect, it } from 'vitest';

import { fitSetup } from '../../../src/search/strategies/directed.ts';
import type { ScenarioDocument } from '../../../src/search/documents/document.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { toRunSubject } from '../../../src/scenario/model/subject.ts';

const zookeeper = toRunSubject(PROTOCOLS['zookeeper']!);

/** Builds a ZooKeeper scenario with the given configuration. */
function createDocument(config: Record<string, unknown>): ScenarioDocument {
  return {
    name: 't',
    title: 't',
    protocol: 'zookeeper',
    topology: { servers: 4, clients: 2 },
    config,
    duration: '2s',
    workload: { mix: { read: 1, increment: 3 } },
    script: [{ at: '1s', client: 'c1', do: 'increment', key: 'x' }],
  };
}

it('replaces unsupported writes with reads of the same total weight', () => {
  const setup = { lock: 'semaphore' };
  const { workload, script } = fitSetup(createDocument(setup), setup, zookeeper);
  expect(workload?.mix).toEqual({ read: 4 });
  expect(script?.map((step) => step.do)).toEqual(['read']);
});

it('drops only the option that conflicts with the setup', () => {
  const setup = { lock: 'mutex' };
  const document = createDocument({ permits: 3, hold: '5ms', ...setup });
  const fitted = fitSetup(document, setup, zookeeper);
  expect(fitted).toEqual({ ...document, config: { hold: '5ms', lock: 'mutex' } });
});

it('throws if the setup itself is invalid', () => {
  const setup = { sessionTimeout: '1s' };
  expect(() => fitSetup(createDocument(setup), setup, zookeeper)).toThrow('outside [2, 20] ticks');
});
