import { describe, expect, it, vi } from 'vitest';

import { runCampaign } from '../../../src/search/campaign/campaign.ts';
import { parseSeeds } from '../../../src/search/campaign/seeds.ts';
import { evaluateCampaign } from '../../../src/search/campaign/verdict.ts';
import { createSimTest, type SimTestOptions } from '../../../src/testing/sim-test.ts';
import type { SimWorld } from '../../../src/testing/sim-world.ts';
import { simulation } from '../../../src/scenario/spec/define-simulation.ts';
import { waitForServices } from '../../../src/scenario/spec/services.ts';
import { matchMessage } from '../../message.ts';
import {
  createService,
  recordIds,
  sendAll,
  withApi,
  type Client,
  type Definition,
} from '../../scenario/service-runs.ts';

const SEEDS = 6;

/** Lets the seed choose one of two clients. */
const either =
  (one: Client, other: Client): Client =>
  (context) =>
    (Math.random() < 0.5 ? one : other)(context);

const failsInSomeSeeds = {
  ...withApi({ POST: 500 }),
  client: either(sendAll('POST /'), sendAll('PUT /')),
};
const writesInSomeSeeds = {
  ...withApi({ POST: 500 }),
  client: either(sendAll('GET /', 'POST /'), sendAll('GET /')),
};

async function runSeeds(definition: Definition) {
  const { protocol, scenario } = simulation({ name: 'test', duration: '2s', ...definition });
  await waitForServices();
  const result = await runCampaign({
    subjects: [{ document: scenario, file: 'test.yaml', protocols: { test: protocol } }],
    seeds: parseSeeds(String(SEEDS)),
    workers: 0,
  });
  return { ...evaluateCampaign(result, false), tally: result.tally };
}

describe('a campaign', () => {
  it('passes if only some seeds had no successful request', async () => {
    const { verdict, tally } = await runSeeds(failsInSomeSeeds);
    expect(verdict).toBe('passed');
    expect(tally.vacuous).toBeGreaterThan(0);
    expect(tally.requests?.responses).toEqual({
      '2xx': SEEDS - tally.vacuous,
      '5xx': tally.vacuous,
    });
  });

  it('is inconclusive if every write failed, although some seeds attempted none', async () => {
    const { verdict, reasons, tally } = await runSeeds(writesInSomeSeeds);
    expect(tally.vacuous).toBeLessThan(SEEDS);
    expect(verdict).toBe('inconclusive');
    expect(reasons.join()).toMatch(/Seed \d: no write succeeded.*api responded 500 to POST \//);
  });

  it('is inconclusive if every recorded read failed, although some seeds recorded none', async () => {
    const recordAll =
      (...names: string[]): Client =>
      async ({ record, wait }) => {
        for (const name of names) {
          const operation = record(name, 'x', name === 'write' ? 1 : null);
          await wait('10ms');
          operation[name === 'write' ? 'ok' : 'fail']();
        }
      };
    const client = either(recordAll('write', 'read'), recordAll('write'));
    const { verdict, reasons, tally } = await runSeeds({ ...withApi(), client, model: 'kv' });
    expect(tally.vacuous).toBeLessThan(SEEDS);
    expect(verdict).toBe('inconclusive');
    expect(reasons.join()).toEqual(matchMessage('read'));
  });
});

/** Returns the message that the test fails with, or an empty string. */
async function runSimTest(
  options: object,
  body: (sim: SimWorld) => Promise<unknown> = (sim) => sim.run('2s'),
) {
  const tests: (() => Promise<void>)[] = [];
  const simTest = createSimTest(
    (_name, run) => tests.push(run),
    ({ error }) => error.message,
    {},
  );
  simTest(
    'test',
    { seeds: 1, freshSeeds: 0, shrink: false, ...(options as SimTestOptions) },
    async (sim) => {
      await body(sim);
    },
  );
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const message = await tests[0]!().then(
    () => '',
    (error: unknown) => (error as Error).message,
  );
  warn.mockRestore();
  return message;
}

describe('a simTest', () => {
  it('fails only if no seed tested the service', async () => {
    expect(await runSimTest({ ...withApi({ EXITS: 'api' }), client: sendAll('GET /') })).toEqual(
      matchMessage('NOT EXERCISED', 'api'),
    );
    expect(await runSimTest({ ...failsInSomeSeeds, seeds: SEEDS })).toBe('');
  });

  it('infers the model, unless the body reads the history or opts out', async () => {
    const options = { ...withApi(), client: recordIds('generate') };
    const restart = (sim: SimWorld) => {
      sim.at('400ms').kill('api', '100ms');
      return sim.run('2s');
    };
    expect(await runSimTest(options, restart)).toContain('1 was generated twice');
    expect(await runSimTest({ ...options, model: null }, restart)).toBe('');
    const checkItself = async (sim: SimWorld): Promise<void> => {
      expect((await restart(sim)).history).toHaveLength(3);
    };
    expect(await runSimTest(options, checkItself)).toBe('');
    expect(await runSimTest({ ...options, client: recordIds('checkout') })).toContain(
      'were not checked',
    );
  });

  it('distinguishes a worker that gives up after a restart from a script that finishes', async () => {
    const runWorker = (env: Record<string, number>) =>
      runSimTest({ services: { worker: createService('worker.mjs', env) } }, (sim) => {
        sim.at('450ms').kill('worker', '100ms');
        return sim.run('2s');
      });
    expect(await runWorker({ GIVES_UP: 0 })).toEqual(matchMessage(/^worker /));
    expect(await runWorker({ STEPS: 5 })).toBe('');
  });
});
