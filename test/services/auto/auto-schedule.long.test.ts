import { describe, expect, it } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { createAutoSchedule } from '../../../src/services/auto/auto-schedule.ts';
import { BASELINE_SEED, getBaseline } from '../../../src/services/auto/baseline.ts';
import { runScenarioAsync } from '../../../src/scenario/runner/run.ts';
import type { Scenario } from '../../../src/scenario/model/scenario.ts';
import { compileDocument, withDocument } from '../../../src/search/documents/document.ts';
import { withExplicitFaults } from '../../../src/search/documents/explicit.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import type { Fault } from '../../../src/sim/faults/fault.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { program } from '../fault-tolerance/support.ts';
import { define, runSeed } from '../lifecycle/support.ts';
import type { Definition } from '../define/service-runs.ts';

const SECOND = 1_000_000;
const ORDERS = { entry: new URL('../../../examples/orders/server.js', import.meta.url) };

const post =
  (path: string): NonNullable<Definition['client']> =>
  async ({ http, wait }) => {
    for (let round = 0; round < 8; round += 1) {
      await wait('400ms');
      await http.post('api', path, round, { timeout: '1s' }).catch(() => null);
    }
  };

const WITH_REDIS: Definition = {
  services: { cache: redis(), unused: redis(), api: program('api', { SHUTDOWN: 'drain' }) },
  client: post('/count'),
  faults: 'auto',
  duration: '30s',
};

async function drawSeeds(definition: Definition, count = 150): Promise<(readonly Fault[])[]> {
  const scenario: Scenario = compileDocument(await define(definition));
  return onNextMacrotask(() =>
    Array.from({ length: count }, (_, index) => createAutoSchedule(scenario, `${index + 1}`)),
  );
}

const listKinds = (faults: readonly Fault[]) => new Set(faults.map(({ action }) => action.kind));

describe('the faults that auto draws', () => {
  it('need no call sites, and stay the same once the plan has found them', async () => {
    const scenario = compileDocument(await define(WITH_REDIS));
    const draw = () =>
      Array.from({ length: 30 }, (_, index) => createAutoSchedule(scenario, `${index + 1}`));
    const hasSite = (sites: boolean): boolean =>
      getBaseline(scenario, BASELINE_SEED, { sites }).calls.some(({ site }) => site !== null);
    await onNextMacrotask(() => {
      const drawn = draw();
      expect([hasSite(false), hasSite(true), hasSite(false)]).toEqual([false, true, true]);
      expect(draw()).toEqual(drawn);
    });
  });

  it('include connection faults, outages and deploys, and spare what cannot be affected', async () => {
    const faults = (await drawSeeds(WITH_REDIS)).flat();
    expect([...listKinds(faults)].sort()).toEqual([
      'close-connection',
      'dns-failure',
      'drop-connection',
      'drop-idle-connections',
      'half-open-connection',
      'isolate',
      'jitter',
      'kill',
      'messages',
      'pause',
      'power-loss',
      'reset-connection',
      'rolling-deploy',
      'slow-responses',
      'stop',
    ]);
    expect(JSON.stringify(faults)).not.toContain('unused');
    const lengths = faults.flatMap(({ action, end }) =>
      action.kind === 'kill' && end !== null && 'forUs' in end ? [end.forUs] : [],
    );
    expect(Math.min(...lengths)).toBeLessThan(SECOND / 2);
    expect(Math.max(...lengths)).toBeGreaterThan(15 * SECOND);
  });

  it('delay the requests of a service for longer than common timeouts', async () => {
    const actions = (await drawSeeds(WITH_REDIS, 100)).flat().map(({ action }) => action);
    const late = actions.filter(({ kind, delayUs }) => kind === 'jitter' && delayUs > 5 * SECOND);
    expect(late[0]).toMatchObject({ from: { names: ['api'] }, to: { names: ['cache'] } });
  });

  it('include disk faults for a service that writes files, and no DNS fault without a dependency', async () => {
    const seeds = await drawSeeds({ ...WITH_REDIS, services: { api: ORDERS } });
    const kinds = listKinds(seeds.flat());
    expect([...kinds]).toEqual(
      expect.arrayContaining(['full-disk', 'kill-at-write', 'power-loss-at-write']),
    );
    expect(kinds).not.toContain('dns-failure');
  });

  it('extend silent drops, unless a client may rely on the quiet period', async () => {
    const countExtended = async (until: string): Promise<number> => {
      const seeds = await drawSeeds(
        { ...WITH_REDIS, faults: { profile: 'auto', until }, duration: '5s' },
        50,
      );
      return seeds.filter((faults) => faults.some(({ action }) => 'extendByUs' in action)).length;
    };
    expect(await countExtended('4s')).toBeGreaterThanOrEqual(5);
    expect(await countExtended('1s')).toBe(0);
  });

  it('leave the service running in at least half of the seeds', async () => {
    const seeds = await drawSeeds(WITH_REDIS);
    const restartsApi = ({ action }: Fault) =>
      ['kill', 'stop', 'power-loss', 'rolling-deploy'].includes(action.kind) &&
      JSON.stringify(action).includes('api');
    const spared = seeds.filter((faults) => !faults.some(restartsApi));
    expect(spared.length).toBeGreaterThan(seeds.length / 2);
    expect(spared.length).toBeLessThan(seeds.length);
  });

  it('start between from and until, and end halfway to the end of the run', async () => {
    const faults = { profile: 'auto', from: '1s', until: '2s' };
    const seeds = await drawSeeds({ ...WITH_REDIS, faults, duration: '10s' }, 200);
    for (const { start, end } of seeds.flat()) {
      const when = 'when' in start && start.when.kind === 'request' ? start.when : null;
      const latestUs = 'atUs' in start ? start.atUs : when!.beforeUs! + start.delayUs;
      expect('atUs' in start ? start.atUs : (when!.sinceUs ?? SECOND)).toBeGreaterThanOrEqual(
        SECOND,
      );
      expect(latestUs).toBeLessThanOrEqual(2 * SECOND);
      if (end !== null && 'forUs' in end)
        expect(latestUs + end.forUs).toBeLessThanOrEqual(6 * SECOND);
    }
  });

  it('follow the scheduled faults, with other ids', async () => {
    const scheduled = [{ id: 'f1', at: '5s', kind: 'kill', target: 'unused' }] as const;
    const seeds = await drawSeeds({ ...WITH_REDIS, faults: { profile: 'auto', scheduled } }, 20);
    for (const faults of seeds) {
      expect(faults[0]).toMatchObject({ id: 'f1', start: { atUs: 5 * SECOND } });
      expect(new Set(faults.map(({ id }) => id)).size).toBe(faults.length);
    }
  });

  it.each([
    ['with a dependency', WITH_REDIS],
    ['with files', { ...WITH_REDIS, services: { api: ORDERS }, duration: '2s' }],
  ])('can be written to a scenario file %s', async (_, definition) => {
    const subject = await define(definition);
    for (const faults of await drawSeeds(definition, 40)) {
      const document = withExplicitFaults(subject.document, faults);
      expect(compileDocument(withDocument(subject, document)).faults).toEqual(faults);
    }
  });
});

it('gives a seed the same hash from its explicit schedule', async () => {
  const subject = await define(WITH_REDIS);
  for (const seed of ['2', 'text']) {
    const drawn = await runSeed(subject, seed);
    const explicit = withDocument(subject, withExplicitFaults(subject.document, drawn.schedule));
    const options = { seed, trace: 'events' } as const;
    const again = await runScenarioAsync(compileDocument(explicit), options, () => true);
    expect(again!.hash).toBe(drawn.hash);
    expect(drawn.faults.some(({ effect }) => effect > 0)).toBe(true);
  }
});

it('calls the body of a simTest once more for the baseline', async () => {
  const tests: (() => Promise<void>)[] = [];
  const simTest = createSimTest(
    (_, test) => tests.push(test),
    () => 'failed',
    {},
  );
  const effects: number[] = [];
  const { duration, ...options } = WITH_REDIS;
  simTest('auto', { ...options, seeds: ['2'], freshSeeds: 0 } as never, async (sim) => {
    const { faults } = await sim.run(duration as string);
    effects.push(faults.filter(({ effect }) => effect > 0).length);
  });
  await tests[0]!();
  expect(effects[0]).toBe(0);
  expect(effects[1]).toBeGreaterThan(0);
});

it.each([
  ['weights', { ...WITH_REDIS, faults: { profile: 'auto', weights: { 'kill-one': 1 } } }],
  ['gap', { ...WITH_REDIS, faults: { profile: 'auto', gap: ['1s', '2s'] } }],
  ['needs a Node.js service', { services: { cache: redis() }, faults: 'auto' }],
])('rejects auto with the message "%s"', async (message, definition) => {
  await expect(define(definition as Definition).then(compileDocument)).rejects.toThrow(message);
});
