import { expect, it } from 'vitest';

import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runScenarioAsync, type RunResult } from '../../../src/scenario/index.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { DEFAULT_PLAN, SeedRunner } from '../../../src/search/campaign/seed-runner.ts';
import {
  compileDocument,
  withDocument,
  type Subject,
} from '../../../src/search/documents/document.ts';
import { withExplicitFaults } from '../../../src/search/documents/explicit.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';
import { onNextMacrotask } from '../../../src/sim/index.ts';
import { findProgram } from './operations.ts';
import { listFailed } from './run-adapter.ts';

const seed = '1';
const DURATION_US = 1_500_000;

async function generate(env: Record<string, string>, options: object = {}): Promise<Subject> {
  const { scenario, protocol } = simulation({
    name: 'test',
    adapter: {
      contract: 'store',
      entry: findProgram('slow-store.mjs'),
      timeout: '100ms',
      servers: 3,
      env,
    },
    clients: 2,
    ties: 'shuffled',
    faults: { weights: { 'isolate-one': 1 } },
    workload: { mix: { read: 1, write: 1 }, think: ['20ms', '40ms'] },
    ...options,
  });
  await waitForServices();
  const suite = { document: scenario, file: 'test', protocols: { test: protocol } };
  const document = applySwarm(suite, seed, false);
  return withDocument(suite, {
    ...document,
    workload: { ...document.workload!, mix: { read: 1, write: 1 } },
  });
}

const run = async (subject: Subject): Promise<RunResult> =>
  (await runScenarioAsync(compileDocument(subject), { seed }, () => true))!;

it('extends a run with further faults until enough operations succeed, and replays it', async () => {
  const subject = await generate({ READY_MS: '1600', PATCHES: '1' });
  const result = await run(subject);
  const { scenario, schedule, faults, hash } = result;
  expect(listFailed(result)).toEqual([]);
  expect(scenario.durationUs).toBe(2 * DURATION_US);
  expect(faults.some(({ startUs }) => startUs! > DURATION_US)).toBe(true);

  const stored = withExplicitFaults(subject.document, schedule);
  const runner = new SeedRunner(subject, DEFAULT_PLAN);
  const repeats = [
    await run(withDocument(subject, stored)),
    await runScenarioAsync(scenario, { seed, schedule }, () => true),
    await onNextMacrotask(() => runner.run(seed)),
    await onNextMacrotask(() => runner.run(seed)),
  ];
  expect(repeats.map((one) => one!.hash)).toEqual(Array(4).fill(hash));

  const fast = await generate({});
  expect((await run(fast)).scenario.durationUs).toBe(DURATION_US);
  const fixed = await run(withDocument(fast, stored));
  expect(fixed.faults.at(-1)!.startUs).toBe(faults.at(-1)!.startUs);
});

it('adds no fault to a system that serves nothing, and is not exercised at the bound', async () => {
  const { scenario, faults, properties } = await run(await generate({ READY_MS: '6300' }));
  expect(scenario.durationUs).toBe(4 * DURATION_US);
  expect(faults.filter(({ startUs }) => startUs! > DURATION_US)).toEqual([]);
  expect(properties.find(({ name }) => name === 'coverage')!.verdict).toBe('vacuous');
});

it.each([{ duration: '1500ms' }, { faults: [] }])(
  'keeps the length of a run with %j',
  async (options) => {
    expect((await generate({}, options)).document.workload).not.toHaveProperty('minSuccesses');
  },
);
