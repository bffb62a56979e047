import { expect, it } from 'vitest';

import type { Model } from '../../../src/checker/index.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { listBuckets, listedSeeds, runCampaign } from '../../../src/search/index.ts';
import { matchMessage } from '../../message.ts';
import {
  findProgram,
  listPassed,
  listViolated,
  runOperations,
  writeAdapter,
  type Options,
} from './operations.ts';

const contract = 'store';
const EMBEDDED = { contract, entry: findProgram('memory-store.mjs') } as const;
const CHECKED = expect.arrayContaining([
  'linearizable',
  'liveness',
  'coverage',
  'no-exceptions',
]) as unknown;

it('finds the one crash that loses a write, in a run of the systematic plan', async () => {
  const { scenario, protocol } = simulation({
    name: 'own',
    adapter: { ...EMBEDDED, timeout: '100ms' },
    workload: { mix: { write: 1, read: 1 } },
    faults: { weights: { 'kill-one': 1 } },
  });
  await waitForServices();
  const { tally } = await runCampaign({
    subjects: [{ document: scenario, file: 'own.mjs', protocols: { own: protocol } }],
    // The first run that fails with `--strategy systematic`.
    seeds: listedSeeds(['1.s1-5e0'], '1.s1-5e0'),
  });
  expect(tally).toMatchObject({ errorCount: 0, divergenceCount: 0 });
  expect(listBuckets(tally)).toMatchObject([{ property: 'linearizable', kind: 'stale read' }]);
});

const WALLET: Model<number> = {
  name: 'wallet',
  functions: ['deposit', 'read'],
  init: () => 0,
  step(sum, { f, input, output = sum }) {
    if (f === 'deposit') return sum + (input as { cents: number }).cents;
    return output === sum ? sum : undefined;
  },
};

it.each([
  ['set-full', { add: 1, read: 1 }, '[]'],
  ['queue', { enqueue: 1, dequeue: 1 }, 'null'],
  [WALLET, { deposit: 1, read: 1 }, '0'],
] as const)(
  'finds lost updates inside the servers with the model %j',
  async (model, mix, EMPTY) => {
    const adapter = {
      ...EMBEDDED,
      ...(model === WALLET && { generateValue: () => ({ cents: 5 }) }),
    };
    const options = { model, workload: { mix } } as Options;
    const property = model === 'set-full' ? 'quiescent-convergence' : 'linearizable';
    expect(listPassed(await runOperations({ ...adapter, env: { EMPTY } }, options))).toContain(
      property,
    );
    const run = await runOperations({ ...adapter, env: { EMPTY, FORGETS: '1' } }, options);
    expect(listViolated(run)).toEqual([property]);
  },
);

it.each(['causal-memory'] as const)('checks %s consistency', async (level) => {
  const options = { consistency: [level], duration: '3s' };
  expect(listPassed(await runOperations(EMBEDDED, options))).toContain(level);
  expect(
    listViolated(await runOperations({ ...EMBEDDED, env: { STALE: '1' } }, options)),
  ).toContain(level);
});

const GOSSIP = { contract, entry: findProgram('gossip-store.mjs') } as const;
const CAUSAL: Options = {
  consistency: ['causal'],
  duration: '3s',
  workload: { mix: { read: 5, write: 1 } },
};

it('keeps a causal session with one server, also through an outage', async () => {
  const faults = [{ at: '500ms', for: '1s', kind: 'pause', target: 'n1' }] as const;
  const run = await runOperations(GOSSIP, { ...CAUSAL, faults });
  expect(listPassed(run)).toEqual(
    expect.arrayContaining(['weak-causal', 'quiescent-convergence', 'liveness']),
  );
});

it('says that a roaming client moved', async () => {
  const { properties } = await runOperations({ ...GOSSIP, sessions: 'roaming' }, CAUSAL);
  const { reasons } = properties.find(({ name }) => name === 'weak-causal')!;
  expect(reasons!.map(({ kind }) => kind)).toContain('client moved');
});

it.each(['late own writes'])('finds %s although no client moves', async (BUG) => {
  expect(listViolated(await runOperations({ ...GOSSIP, env: { BUG } }, CAUSAL))).toContain(
    'weak-causal',
  );
});

it('starts another session after a refusal, if sessions are sticky', async () => {
  const run = await runOperations(
    { ...EMBEDDED, sessions: 'sticky', env: { STALE: '1' } },
    { consistency: ['sequential'], network: { fifo: true } },
  );
  expect(listPassed(run)).toContain('sequential');
});

it('names the rules of a workload as what was checked', async () => {
  const { properties } = await runOperations(
    { ...EMBEDDED, env: { EMPTY: '[]', FORGETS: '1' } },
    { model: 'set-full', consistency: ['linearizable'], workload: { mix: { add: 1, read: 1 } } },
  );
  expect(properties.find(({ verdict }) => verdict === 'violated')).toMatchObject({
    name: 'linearizable',
    checked: 'set-full',
  });
});

it('allows stale reads if the store declares only convergence', async () => {
  const run = await runOperations(
    { ...EMBEDDED, env: { STALE: '1' } },
    { consistency: ['quiescent-convergence'], network: { fifo: true } },
  );
  expect(listViolated(run)).toEqual([]);
  expect(listPassed(run)).toContain('quiescent-convergence');
});

it('finds two leaders of one term', async () => {
  expect(listViolated(await runOperations({ ...EMBEDDED, env: { ALL_LEAD: '1' } }))).toEqual([
    'election-safety',
  ]);
});

it.each([
  ['read() {}', { write: 1 }, ['server()', '`write`']],
  ['read() {}, cas: () => 1', { cas: 1 }, ['cas()', 'true']],
  ['read: () => ({ status: 200 })', { read: 1 }, ['read()', 'status']],
  ['read: () => new Set()', { read: 1 }, ['read()', 'Set']],
  ['read() {}, deposit() {}', { deposit: 1 }, ['`deposit`', '`model`']],
])('rejects the operations { %s }', async (source, mix, details) => {
  const entry = writeAdapter(`export const server = () => ({ ${source} });`);
  await expect(runOperations({ contract, entry }, { workload: { mix } })).rejects.toThrow(
    matchMessage(...details),
  );
});

it('does not pass a store whose cas the default workload leaves out', async () => {
  const entry = new URL('../../../templates/adapters/store/adapter.mjs', import.meta.url);
  const { properties } = await runOperations({ contract, entry });
  expect(properties.find(({ name }) => name === 'coverage')?.verdict).toBe('vacuous');
  const chosen = await runOperations(
    { contract, entry },
    { workload: { mix: { read: 1, write: 1 } } },
  );
  expect(listPassed(chosen)).toEqual(CHECKED);
});

it('finds a refused write that took effect, although a retry would succeed', async () => {
  const entry = writeAdapter(`const values = new Map();
    export const server = () => ({
      read: ({ key }) => values.get(key),
      write({ key, value, refuse }) {
        const isRetry = values.get(key) === value;
        values.set(key, value);
        if (!isRetry) refuse();
      },
    });`);
  const run = await runOperations({ contract, entry, servers: 1 }, { clients: 1, seed: '10' });
  expect(listViolated(run)).toEqual(['linearizable']);
});
