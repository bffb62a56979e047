import { describe, expect, it } from 'vitest';

import { http, redis } from '../../../src/api/services.ts';
import { createAutoSchedule } from '../../../src/services/auto/auto-schedule.ts';
import { parseSchedule } from '../../../src/scenario/compile/schedule-file.ts';
import { parseDurationUs } from '../../../src/scenario/spec/units.ts';
import { compileDocument, withDocument } from '../../../src/search/documents/document.ts';
import { withExplicitFaults } from '../../../src/search/documents/explicit.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { define, runSeed } from '../lifecycle/support.ts';
import type { Definition } from '../define/service-runs.ts';
import { program, runFaults } from './service-faults.ts';

it('accepts hours and days', async () => {
  expect(['1.5h', '-2d'].map(parseDurationUs)).toEqual(['90m', '-2880m'].map(parseDurationUs));
  const { log } = await runFaults([{ kind: 'clock-step', target: 'api', at: '1h', by: '-1d' }], {
    services: { api: program('scheduler', { SCHEDULE: 'timeout', TZ: 'America/Sao_Paulo' }) },
    duration: '0.2d',
  });
  expect(log('api')).toEqual(['2025-12-31 21:00:00', 'midnight']);
});

describe('startDate', () => {
  it('sets the clocks of services, each in its zone, and of servers and mocks', async () => {
    const startDate = '2020-02-29T23:59:58+01:00';
    const mock = http({ '*': {} });
    const timesMs: number[] = [];
    const { log, timeMs } = await runFaults([], {
      startDate,
      services: {
        cache: redis(),
        mock,
        berlin: program('scheduler', { TZ: 'Europe/Berlin', SCHEDULE: 'timeout' }),
        utc: program('scheduler', { SCHEDULE: 'timeout' }),
      },
      async client({ http, redis }) {
        await http.get('mock', '/');
        const [seconds] = (await redis('cache', 'TIME')) as string[];
        timesMs.push(Date.now(), mock.requests[0]!.atMs, Number(seconds) * 1_000);
      },
    });
    expect(log('berlin')).toEqual(['2020-02-29 23:59:58', 'midnight']);
    expect(timeMs('berlin', 'midnight')).toBe(2_000);
    expect(log('utc')).toEqual(['2020-02-29 22:59:58']);
    expect(timesMs.map((ms) => Math.floor((ms - Date.parse(startDate)) / 1_000))).toEqual([
      0, 0, 0,
    ]);
  });

  it.each(['2026-02-30', '2026-03-29T02:00', '1960-01-01', 'tomorrow', new Date(0)])(
    'rejects %s',
    async (startDate) => {
      await expect(runFaults([], { startDate } as Definition)).rejects.toThrow('startDate');
    },
  );

  it('is rejected where it would be ignored', async () => {
    const fault = { kind: 'start-date', date: '2027-01-01', at: '0s' };
    await expect(runFaults([{ ...fault, at: '1s' }])).rejects.toThrow('at: 0s');
    await expect(runFaults([fault, fault])).rejects.toThrow('faults[1]');
    await expect(define({ nodes: { a: () => ({}) }, startDate: '2027-01-01' })).rejects.toThrow(
      'startDate',
    );
  });
});

describe('auto', () => {
  async function draw(env: Record<string, string>, definition: Definition = {}) {
    const services = { api: program('scheduler', env) };
    const subject = await define({ services, faults: 'auto', duration: '6s', ...definition });
    const scenario = compileDocument(subject);
    const seeds = await onNextMacrotask(() =>
      Array.from({ length: 60 }, (_, index) => createAutoSchedule(scenario, `${index + 1}`)),
    );
    const actions = seeds.flat().map(({ action }) => action);
    const dates = actions.flatMap((action) =>
      action.kind === 'start-date' ? new Date(action.dateMs).toISOString().slice(5, 19) : [],
    );
    return {
      subject,
      scenario,
      seeds,
      kinds: actions.map(({ kind }) => kind),
      dates: [...new Set(dates)],
    };
  }

  it.each([
    [{}, []],
    [{ SCHEDULE: 'interval' }, ['01-31T23:59:58', '01-01T23:59:58']],
    [
      { SCHEDULE: 'timeout', TZ: 'Europe/Berlin' },
      ['01-31T22:59:58', '03-29T00:59:58', '10-25T00:59:58', '01-01T22:59:58'],
    ],
    [
      { SCHEDULE: 'interval', ZONE: 'America/New_York' },
      expect.arrayContaining(['03-08T06:59:58']),
    ],
  ])('chooses the dates for %j', async (env, expected) => {
    const { dates, kinds } = await draw(env);
    expect(dates).toEqual(expected);
    expect(kinds).toEqual(expect.arrayContaining(['clock-step', 'clock-drift']));
  });

  it('keeps a start date that the scenario sets', async () => {
    expect((await draw({ SCHEDULE: 'timeout' }, { startDate: '2026-01-01' })).dates).toEqual([]);
  });

  it('keeps its date in a stored schedule and in a scenario file', async () => {
    const { subject, scenario, seeds } = await draw({ SCHEDULE: 'timeout' });
    const seed = String(seeds.findIndex(([first]) => first?.action.kind === 'start-date') + 1);
    const { hash, schedule, world } = await runSeed(subject, seed);
    expect(world.simulation.epochMs).toBe(Date.parse('2026-01-31T23:59:58Z'));
    expect(parseSchedule(JSON.stringify(schedule), 'schedule.json', scenario)).toEqual(schedule);
    const explicit = withDocument(subject, withExplicitFaults(subject.document, schedule));
    expect((await runSeed(explicit, seed)).hash).toBe(hash);
  });
});
