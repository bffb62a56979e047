import { beforeAll, describe, expect, it } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { ScenarioError } from '../../../src/util/yaml/scenario-error.ts';
import { describeInjection, type PlannedRun } from '../../../src/scenario/model/planned-run.ts';
import { rankRuns } from '../../../src/services/planned-runs/ranking.ts';
import type { Subject } from '../../../src/search/documents/document.ts';
import { withPlannedFaults } from '../../../src/search/documents/planned-faults.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { toySubject } from '../../search/toy-subject.ts';
import { listProblems, runSeed } from '../lifecycle/support.ts';
import {
  ALL_QUEUED,
  defineCounter,
  defineOrders,
  listPlannedRuns,
  ordersOptions,
} from './support.ts';

const summarize = ({ faults }: PlannedRun): string =>
  faults
    .map(({ action, start }) =>
      'when' in start && start.when.kind === 'request'
        ? `${action.kind} ${start.when.on} ${start.when.request} ${start.when.to!}`
        : action.kind,
    )
    .join(', ');

let orders: Subject;
let runs: PlannedRun[];
beforeAll(async () => {
  orders = await defineOrders();
  runs = await listPlannedRuns(orders);
});

describe('a systematic plan', () => {
  it('begins between two writes to different dependencies', async () => {
    expect(runs.slice(0, 2).map(summarize).sort()).toEqual([
      'kill answered POST /orders/* store',
      'reset-connection answered POST /orders/* store',
    ]);
    const result = await runSeed(orders, '1.p1');
    expect(listProblems(result)).toHaveProperty([ALL_QUEUED]);
    expect(describeInjection(result)).toMatch(/`POST \/orders\/\*`.* at \S*orders\.cjs:\d+$/);
  });

  it('has each connection fault at each request, and no run twice', () => {
    const all = runs.map(summarize);
    for (const call of ['GET /prices store', 'POST /orders/* store', 'POST /orders/* queue'])
      for (const fault of [
        'reset-connection sent',
        'reset-connection answered',
        'close-connection delivered',
        'half-open-connection delivered',
      ])
        expect(all).toContain(`${fault} ${call}`);
    expect(new Set(runs.map(({ faults }) => JSON.stringify(faults))).size).toBe(runs.length);
  });

  it('never stops a client, and cuts no power to a mock', () => {
    const targets = runs
      .flatMap(({ faults }) => faults)
      .flatMap(({ action }) =>
        'target' in action && action.target?.kind === 'nodes'
          ? [`${action.kind} ${action.target.names.join()}`]
          : [],
      );
    expect(targets).toContain('stop api');
    expect(targets.join()).not.toMatch(/client|power-loss (?:store|queue)/);
  });

  it('respects `from` and `until`, and keeps the scripted faults', async () => {
    const scripted = {
      id: 'planned',
      at: '10ms',
      kind: 'pause',
      target: 'queue',
      for: '1ms',
    } as const;
    const subject = await defineOrders({
      faults: { profile: 'auto', from: '500ms', until: '700ms', scheduled: [scripted] },
    });
    const planned = await listPlannedRuns(subject);
    const longest = Math.max(
      ...planned.flatMap(({ faults }) =>
        faults.map(({ end }) => (end !== null && 'forUs' in end ? end.forUs : 0)),
      ),
    );
    expect(500_000 + longest).toBeLessThanOrEqual(2_850_000);
    const { faults } = await runSeed(subject, '1.p1');
    expect(faults.map(({ kind }) => kind)).toEqual(['pause', planned[0]!.faults[0]!.action.kind]);
    expect(faults[1]!.startUs).toBeGreaterThan(500_000);
    expect(faults[1]!.startUs).toBeLessThan(700_000);
  });

  it('interrupts a reconnection early, and the start-up late', async () => {
    const counter = await defineCounter();
    const all = (await listPlannedRuns(counter)).map(summarize);
    const pair = all.findIndex((text) =>
      /^reset-connection sent INCR.*, reset-connection sent INFO/.test(text),
    );
    expect(pair).toBeLessThan(8);
    expect(all.findIndex((text) => /^\S+ \w+ INFO/.test(text))).toBeGreaterThan(15);
    expect(listProblems(await runSeed(counter, `1.p${pair + 1}`))).toHaveProperty('recovers');
  });

  it('leaves out the calls of the set-up phase', async () => {
    const { entry } = ordersOptions().services.api;
    const api = { entry: entry.replace('orders', 'counter'), dependsOn: ['cache'] };
    const subject = await defineCounter({
      services: { api, cache: redis() },
      async setup({ http, wait }) {
        await wait('100ms');
        await http.get('api', '/');
      },
    });
    expect((await listPlannedRuns(subject)).map(summarize).join('\n')).not.toMatch(
      /^\S+ \w+ INFO/m,
    );
    expect((await runSeed(subject, '1.p1')).faults[0]!.startUs).toBeGreaterThan(400_000);
  });

  it('interrupts a streamed response in the middle', async () => {
    const { entry } = ordersOptions().services.api;
    const store = { entry: entry.replace('orders', 'stream') };
    const subject = await defineOrders({
      services: { ...ordersOptions().services, store },
      invariants: {},
    });
    const run = (await listPlannedRuns(subject)).find(
      ({ faults: [fault] }) => 'when' in fault!.start && fault.start.delayUs > 20_000,
    )!;
    expect(summarize(run)).toMatch(/^(?:reset|close)-connection answered .* store$/);
    expect(describeInjection(await runSeed(subject, `1.p${run.number}`))).toContain('middle');
  });

  it('spreads equal weights over their groups', () => {
    const run = (name: string) => ({ name, weight: 1, groups: [{ key: name[0]!, penalty: 1 }] });
    const ranked = rankRuns(['a1', 'a2', 'a3', 'b1', 'b2'].map(run));
    expect(ranked.map(({ name }) => name)).toEqual(['a1', 'b1', 'a2', 'b2', 'a3']);
  });
});

describe('the name of a planned run', () => {
  it('stands for an ordinary seed with explicit faults', async () => {
    const explicit = (await onNextMacrotask(() => withPlannedFaults(orders, '1.p2', null)))!;
    expect(explicit.seed).toBe('1');
    expect((await runSeed(explicit.subject, '1')).hash).toBe((await runSeed(orders, '1.p2')).hash);
  });

  it('is rejected beyond the end of the plan', async () => {
    const running = runSeed(orders, '1.p9999');
    await expect(running).rejects.toThrow(ScenarioError);
    await expect(running).rejects.toThrow(`1.p${runs.length}`);
  });

  it('is an ordinary seed without services', async () => {
    expect((await runSeed(toySubject([]), '1.p2')).world.simulation.streams.seed).toBe('1.p2');
  });
});
