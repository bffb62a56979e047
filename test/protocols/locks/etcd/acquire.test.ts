import { expect, it } from 'vitest';

import type { EtcdConfig } from '../../../../src/protocols/locks/etcd/config.ts';
import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { listUnexpected, loadScenario, runDocument } from './runs.ts';

const happy = { ...loadScenario('etcd-happy'), require: undefined };

it('a contender with an acquire timeout of 0 still tries once, and can retry immediately after failing', () => {
  const scenario = compileScenario(JSON.stringify(happy), 'impatient.yaml', PROTOCOLS);
  const config = { ...(scenario.config as EtcdConfig), acquireTimeoutUs: 0 };
  const { figures, properties } = runScenario({ ...scenario, config }, { seed: '1' });
  expect(properties.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  expect(figures.find(({ name }) => name === 'grants')!.value).toBeGreaterThan(0);
});

it('an acquire timeout of 1 µs violates no property', () => {
  expect(listUnexpected(runDocument({ ...happy, config: { acquireTimeout: '1us' } }, '1'))).toEqual(
    [],
  );
});
