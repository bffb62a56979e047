import { describe, expect, test } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import type { SimulationDefinition } from '../../../src/services/define/define-simulation.ts';
import type { AdapterOptions } from '../../../src/services/adapters/options.ts';
import type { RunResult } from '../../../src/scenario/index.ts';
import { listFailures } from '../../../src/search/campaign/signature.ts';
import { listFailed, runAdapter } from './run-adapter.ts';

const FSYNC = { at: '300ms', kind: 'failed-sync', target: 'n1', for: '200ms' } as const;
const POWER = { at: '1490ms', kind: 'power-loss', target: 'n1', for: '10ms' } as const;
const locate = (file: string): URL => new URL(`programs/${file}`, import.meta.url);

const run = (
  env: Record<string, string>,
  rest: Partial<SimulationDefinition> = {},
  adapter: Partial<AdapterOptions> = {},
): Promise<RunResult> =>
  runAdapter({
    adapter: {
      contract: 'store',
      entry: locate('exiting-store.mjs'),
      timeout: '100ms',
      servers: 1,
      env,
      ...adapter,
    },
    clients: 2,
    duration: '1500ms',
    workload: { think: ['20ms', '60ms'] },
    faults: [],
    ...rest,
  });

/** The advice that a campaign prints. */
const getAdvice = (result: RunResult): string =>
  listFailures(result)
    .flatMap(({ states = [] }) => states)
    .join('\n');
const listErrors = ({ failures }: RunResult): string[] => failures.map(({ error }) => error.name);
const countBoots = ({ world }: RunResult, node = 0): number => world.simulation.hosts[node]!.boots;

describe('a disk error', () => {
  test.each(['throw', 'wrap'])('that reaches the suite (%s) ends no process', async (ON_EIO) => {
    const result = await run({ ON_EIO }, { faults: [FSYNC, POWER] });
    expect(listFailed(result)).toEqual(['linearizable']);
    expect(getAdvice(result)).toContain('process.exit(1)');
  });

  test.each(['exit', 'panic'])('allows %s', async (ON_EIO) => {
    const result = await run({ ON_EIO }, { faults: [FSYNC, POWER] });
    expect(listFailed(result)).toEqual([]);
    expect(countBoots(result)).toBeGreaterThan(2);
  });

  test.each(['10ms', '40ms'])(
    'in an fsync of 20 ms is survived if the fault lasts %s',
    async (time) => {
      const result = await run(
        {},
        { disk: { sync: '20ms' }, faults: [{ ...FSYNC, at: '0ms', for: time }] },
      );
      expect(listFailed(result)).toEqual([]);
      expect(countBoots(result)).toBe(2);
    },
  );

  test.each<Record<string, string>>([
    { ON_EIO: 'uncaught typo' },
    { ON_EIO: 'handled typo' },
    { ON_EIO: 'throw', LATER: 'panic' },
    { ON_RESTART: 'exit' },
  ])('does not excuse %o', async (env) => {
    expect(listFailed(await run(env, { faults: [FSYNC], duration: '2s' }))).toContain(
      'no-exceptions',
    );
  });
});

describe('a crash', () => {
  test.each([
    [{ LATER: 'exit' }, 'on-failure', 0],
    [{ LATER: 'exit 0' }, 'always', 0],
    [{ ON_CLIENT: 'exit' }, 'on-failure', 1],
  ] as const)('by %o needs the policy %s', async (env, restart, node) => {
    const result = await run(env);
    expect(listFailed(result)).toEqual(['no-exceptions']);
    expect(getAdvice(result)).toContain(`'${restart}'`);
    expect(countBoots(result, node)).toBe(2);
    expect(listFailed(await run(env, {}, { restart }))).toEqual([]);
  });

  test('for lack of a database needs a policy', async () => {
    const rest: Partial<SimulationDefinition> = {
      services: { cache: redis() },
      workload: { mix: { read: 1 } },
      faults: [{ at: '0ms', kind: 'isolate', target: 'cache', for: '400ms' }],
    };
    const entry = locate('needs-database.mjs');
    expect(getAdvice(await run({}, rest, { entry }))).toContain('adapter.restart');
    expect(listFailed(await run({}, rest, { entry, restart: 'on-failure' }))).toEqual([]);
    expect(listFailed(await run({}, rest, { entry, restart: 'on-failure:1' }))).toEqual([
      'no-exceptions',
    ]);
  });

  test.each(['panic', 'uncaught typo'])(
    'by %s without a fault fails under any policy',
    async (LATER) => {
      expect(listFailed(await run({ LATER }, {}, { restart: 'always' }))).toEqual([
        'no-exceptions',
      ]);
    },
  );

  test('does not hide the next one', async () => {
    const result = await run({ LATER: 'exit', ON_RESTART: 'uncaught typo' }, { runToEnd: true });
    expect(new Set(listErrors(result))).toEqual(new Set(['Exit', 'TypeError', 'CrashLoop']));
  });

  test.each<Record<string, string>>([
    { LATER: 'exit', ON_RESTART: 'exit' },
    { ON_WRITE: 'exit soon' },
  ])('that repeats fails under any policy: %o', async (env) => {
    expect(listErrors(await run(env, {}, { restart: 'always' }))).toEqual(['CrashLoop']);
  });

  // Not product wording: the name of an assumption.
  test.each<Partial<AdapterOptions>>([{ restart: 'no' }, { assumes: ['keeps no state on disk'] }])(
    'is final with %o',
    async (adapter) => {
      expect(countBoots(await run({ LATER: 'exit' }, {}, adapter))).toBe(1);
    },
  );
});

describe('an exception of an operation', () => {
  test.each(['typo', 'wrapped typo', 'refused typo', 'late typo'])(
    'ends the command for a %s',
    async (ON_READ) => {
      await expect(run({ ON_READ })).rejects.toThrow(/read\(\).*TypeError/);
    },
  );

  test('fails the run, but ends no process, for a TypeError in the library', async () => {
    const result = await run({ ON_EIO: 'library typo' }, { faults: [FSYNC] });
    expect(listFailed(result)).toEqual(['no-exceptions']);
    expect(countBoots(result)).toBe(1);
  });

  test('is allowed for the TypeError of fetch', async () => {
    expect(listFailed(await run({ ON_READ: 'fetch' }))).toEqual([]);
  });
});

test.each([
  [{}, []],
  [{ env: { EXIT: '1' } }, []],
  [{ restart: 'always' }, []],
  [{ env: { TYPO: '1' } }, ['no-exceptions']],
  [{ restart: 'no' }, ['no-exceptions']],
] as const)(
  'a service with %j that ends at a failed fsync violates %j',
  async (options, failed) => {
    const result = await runAdapter({
      services: { store: { entry: locate('syncing-service.mjs'), ...options } },
      adapter: { contract: 'store', entry: locate('reading-client.mjs'), timeout: '100ms' },
      workload: { operations: 1, mix: { read: 1 } },
      liveness: 'none',
      faults: [
        { at: '500ms', for: '300ms', kind: 'failed-sync', target: 'store' },
        { at: '500ms', for: '100ms', kind: 'kill', target: 'store' },
      ],
    });
    expect(listFailed(result)).toEqual(failed);
    // The first start, and one every 100 ms until fsync works.
    expect(result.world.simulation.hosts[0]!.boots > 3).toBe(failed.length === 0);
  },
);
