import { describe, expect, test } from 'vitest';

import { PackageCache } from '../../src/services/lifecycle/package-cache.ts';
import type { RunResult } from '../../src/scenario/run/run-result.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import type { RunOptions } from '../../src/scenario/run/run-options.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../src/services/define/define-simulation.ts';
import type { Service } from '../../src/services/project/service.ts';
import { waitForServices } from '../../src/services/lifecycle/service-runtime.ts';
import { compileDocument } from '../../src/search/documents/document.ts';
import { onNextMacrotask } from '../../src/sim/engine/promise-jobs.ts';

type Faults = NonNullable<SimulationDefinition['faults']>;
type Env = Record<string, string>;

const entry = new URL('services/sqlite-items.cjs', import.meta.url);
const KILL_SEEDS = 1;
const POWER_LOSS_SEEDS = 2;

/** Returns a function that runs one seed, in which clients add items and then list them. */
async function compile(app: Omit<Service, 'entry'>, faults: Faults) {
  const { scenario, protocol } = simulation({
    name: 'items',
    services: { app: { entry, ...app } },
    clients: 2,
    async client({ id, http, record, wait }) {
      for (let count = 1; count <= 10; count += 1) {
        await wait('100ms');
        const adding = record('add', 'items', `${id}-${count}`);
        try {
          await http.post('app', `/${id}-${count}`);
          adding.ok();
        } catch {
          adding.info();
        }
      }
      await wait('2s');
      const reading = record('read', 'items');
      try {
        reading.ok((await http.get('app', '/')).body);
      } catch {
        reading.fail();
      }
    },
    faults,
    duration: '6s',
  });
  await waitForServices();
  const compiled = compileDocument({
    document: scenario,
    file: 'test',
    protocols: { items: protocol },
  });
  return (options: RunOptions): Promise<RunResult> =>
    onNextMacrotask(() => runScenario(compiled, options));
}

function judge({ history, failures }: RunResult): string {
  if (failures.length > 0) return failures[0]!.error.message;
  const operations = history.operations().filter(({ status }) => status === 'ok');
  const listed = operations.findLast(({ f }) => f === 'read')?.output as unknown[] | undefined;
  const added = operations.filter(({ f }) => f === 'add');
  if (listed === undefined || added.length === 0) return 'untested';
  return added.every(({ input }) => listed.includes(input)) ? 'durable' : 'lost';
}

/** Returns the distinct outcomes of some seeds. It stops early once it finds `wanted`. */
async function search(
  app: Omit<Service, 'entry'>,
  faults: Faults,
  seeds: number,
  wanted = '',
): Promise<string[]> {
  const run = await compile(app, faults);
  const { prepare } = new PackageCache();
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= seeds && !outcomes.has(wanted); seed += 1)
    outcomes.add(judge(await run({ seed: String(seed), prepare })));
  return [...outcomes];
}

const crashes = (kind: 'kill' | 'power-loss', target = 'app'): Faults => [
  { kind, target, at: '250ms', for: '50ms' },
  { kind: `${kind}-at-write`, target, at: '500ms', for: '50ms', nth: 2 },
  { kind: `${kind}-at-write`, target, at: '750ms', for: '50ms', nth: 9, mayMiss: true },
];

// See https://sqlite.org/pragma.html#pragma_synchronous.
describe.each([
  ['journal_mode = wal; pragma synchronous = full', 'durable'],
  // The removal of the journal is not synced.
  ['synchronous = full', 'lost'],
  // better-sqlite3 uses NORMAL for WAL.
  ['journal_mode = wal', 'lost'],
  ['synchronous = off', 'database disk image is malformed'],
])('with pragma %s', (pragmas, worst) => {
  const app = { env: { STORE: 'better-sqlite3', PRAGMAS: `pragma ${pragmas}` } };

  test(`the worst result of power losses is: ${worst}`, async () => {
    const faults = crashes('power-loss');
    if (worst === 'durable') expect(await search(app, faults, POWER_LOSS_SEEDS)).toEqual([worst]);
    else expect(await search(app, faults, 30, worst)).toContain(worst);
  });
});

test.each(['journal_mode = wal', 'synchronous = off'])(
  'kills lose nothing with pragma %s',
  async (pragmas) => {
    const app = { env: { STORE: 'better-sqlite3', PRAGMAS: `pragma ${pragmas}` } };
    expect(await search(app, crashes('kill'), KILL_SEEDS)).toEqual(['durable']);
  },
);

test.each<Env>([
  { STORE: 'knex', CLIENT: 'sqlite3' },
  { STORE: 'drizzle' },
  { STORE: 'sequelize' },
  { STORE: 'typeorm' },
])('$STORE survives a kill, and a reused process gives the same run', async (env) => {
  const run = await compile({ env }, [{ kind: 'kill', target: 'app', at: '450ms', for: '50ms' }]);
  const { prepare } = new PackageCache();
  const fresh = await run({ seed: '1', prepare });
  expect(judge(fresh)).toBe('durable');
  expect((await run({ seed: '1', prepare })).hash).toBe(fresh.hash);
});

describe('two replicas with one database on a volume', () => {
  const share = (env: Env): Omit<Service, 'entry'> => ({
    replicas: 2,
    volumes: { '/data': 'shared' },
    env: { FILE: '/data/app.db', ...env },
  });

  test.each(['delete', 'wal'])('wait for each other with sqlite3: %s', async (mode) => {
    const app = share({
      STORE: 'knex',
      CLIENT: 'sqlite3',
      PRAGMAS: `pragma journal_mode = ${mode}`,
    });
    expect(await search(app, crashes('kill', 'app1'), KILL_SEEDS)).toEqual(['durable']);
  });

  test('never corrupt the WAL when one of them loses power', async () => {
    const app = share({ STORE: 'better-sqlite3', PRAGMAS: 'pragma journal_mode = wal' });
    const outcomes = await search(app, crashes('power-loss', 'app1'), POWER_LOSS_SEEDS);
    expect(['durable', 'lost']).toEqual(expect.arrayContaining(outcomes));
  });

  test('are rejected if a synchronous driver has to wait for the other', async () => {
    const run = await compile(share({ STORE: 'knex', CLIENT: 'better-sqlite3' }), []);
    const { unsupported } = await run({ seed: '1' });
    expect(unsupported[0]?.message).toMatch(/blocking wait.* app[12] holds/);
  });
});
