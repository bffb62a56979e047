import { describe, expect, test } from 'vitest';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { evaluate } from '../../../src/scenario/runner/evaluate.ts';
import { simulate } from '../../../src/services/define/simulate.ts';
import type { NodeBuilder } from '../../../src/scenario/model/node-source.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { runServices } from '../define/run-services.ts';
import { property } from '../../scenario/run-toy.ts';
import { createService, sendAll, withRoutes, type Client } from '../define/service-runs.ts';
import { toy } from '../../scenario/toy-protocol.ts';

const polling: Client = async ({ http, wait }) => {
  for (;;) await wait('200ms').then(() => http.get('api', '/items').catch(() => null));
};

const recording: Client = async ({ http, record, wait }) => {
  for (;;) {
    await wait('200ms');
    await http.get('api', '/other').catch(() => null);
    const operation = record('read', 'x');
    const response = await http.get('api', '/items').catch(() => null);
    if (response?.status === 200) operation.ok(null);
    else operation.info();
  }
};

const restartWith = (status: number | string, client: Client) => ({
  ...withRoutes({}, { 'GET /items': [status] }),
  client,
  duration: '2s',
  faults: [{ at: '1s', kind: 'kill', target: 'api', for: '100ms' } as const],
});

describe('a stated liveness bound', () => {
  test.each([
    [200, 'holds', polling],
    [503, 'violated', polling],
    ['hold', 'violated', polling],
    [409, 'vacuous', polling],
    [503, 'violated', recording],
    [200, 'vacuous', sendAll('GET /items')],
  ])('with the response %s after a restart is %s (%#)', async (status, verdict, client) => {
    const result = await runServices({ ...restartWith(status, client), liveness: '10s' });
    expect(property(result, 'liveness').verdict).toBe(verdict);
  });

  test('is not implied by the default', async () => {
    const { properties } = await runServices(restartWith(200, sendAll('GET /items')));
    expect(properties.map(({ name }) => name)).not.toContain('liveness');
  });

  test('fails a simTest', async () => {
    let run = () => Promise.resolve();
    const simTest = createSimTest(
      (_name, body) => (run = body),
      ({ error }) => error.message,
      {},
    );
    const options = {
      ...restartWith(503, polling),
      liveness: '2s',
      seeds: 1,
      freshSeeds: 0,
      shrink: false,
    };
    simTest('stuck', options, async (sim) => void (await sim.run()));
    await expect(run()).rejects.toThrow('client1');
  });

  test('applies to nodes that record operations', () => {
    const waiter: NodeBuilder = (_env, record) => ({ onStart: () => void record('read', 'x') });
    expect(evaluate(simulate({ nodes: { waiter }, liveness: '1s' })).outcome).toBe('failed');
  });

  test.each([
    ['', 'holds'],
    ['bug: mute', 'violated'],
  ])('applies to a protocol without reads: %s', (bug, verdict) => {
    const protocols = { toy: { ...toy, operations: ['write'] } };
    const scenario = compileScenario(
      `protocol: toy\nduration: 200ms\nliveness: 1s\n${bug}`,
      'toy.yaml',
      protocols,
    );
    expect(property(runScenario(scenario, { seed: '1' }), 'liveness').verdict).toBe(verdict);
  });
});

describe('a run in which nothing happens does not pass', () => {
  test('services that exit at once', async () => {
    const result = await runServices({
      services: { n: createService('reads-input.mjs') },
      faults: 'default',
    });
    expect(evaluate(result).outcome).toBe('failed');
  });
});
