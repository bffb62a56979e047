// A saved failure of services is followed to the planned runs and experiments of the current code.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { describe, expect, it } from 'vitest';

import { listExperimentCoverage } from '../../../src/search/campaign/experiment-tally.ts';
import { listPlannedRuns } from '../../../src/search/corpus/nearby-runs.ts';
import { recordExpectation } from '../../../src/search/corpus/record.ts';
import { verifyEntry } from '../../../src/search/corpus/verify.ts';
import {
  compileDocument,
  parseSeeds,
  runCampaign,
  withDocument,
} from '../../../src/search/index.ts';
import { toFaultEntry } from '../../../src/scenario/index.ts';
import { SERVICE_MEMBERS } from '../../../src/services/define/service-checks.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { define } from '../lifecycle/support.ts';
import { sendAll, withRoutes } from '../define/service-runs.ts';
import { client } from '../campaign/lobby/client.js';

const PLANNER = SERVICE_MEMBERS.planner;

const listRelated = (subject, keys: object) =>
  onNextMacrotask(() => {
    const compile = (document) => compileDocument(withDocument(subject, document));
    const runs = [...listPlannedRuns(PLANNER, { ...subject.document, ...keys }, compile)];
    return runs.map(({ document }) => document);
  });

describe('planned runs', () => {
  const defineApi = (isBroken: boolean, options = {}) =>
    define({
      ...withRoutes({}),
      client: sendAll('POST /a', 'POST /b'),
      duration: '300ms',
      checks: false,
      invariants: { works: () => !isBroken },
      ...options,
    });

  it('have the kind of the saved fault, and the most similar comes first', async () => {
    const subject = await defineApi(false, { faults: 'auto' });
    const all = await onNextMacrotask(() => {
      const plan = PLANNER.getPlan(compileDocument(subject), '1');
      return Array.from({ length: plan.runCount }, (_, index) =>
        toFaultEntry(plan.getRun(index + 1).faults[0]),
      );
    });
    const fault = all.at(-1)!;
    const related = await listRelated(subject, { seed: '7', faults: [fault] });
    expect(related).toHaveLength(all.filter(({ kind }) => kind === fault.kind).length);
    expect([related[0].seed, related[0].faults[0]]).toEqual(['1', fault]);
    for (const when of [undefined, { mark: 'leader' }])
      expect(await listRelated(subject, { faults: [{ ...fault, when }] })).toEqual([]);
  });

  it.each([
    ['holds', ['POST /a', 'POST /b'], 'fixed', 1],
    ['violated', ['POST /a', 'POST /b'], 'fixed', 4],
    ['holds', ['POST /a'], 'not checked', 1],
  ])(
    'an entry that %s, with the requests %j, is %s after %i nearby runs',
    async (expected, requests, status, runs) => {
      const [broken, fixed] = [
        await defineApi(true),
        await defineApi(false, { client: sendAll(...requests) }),
      ];
      const entry = await onNextMacrotask(() => recordExpectation(broken, '1', expected, '0.1.0'));
      const verdict = await onNextMacrotask(() => verifyEntry(fixed, entry, { effort: 1 / 12 }));
      expect(entry.routes).toHaveLength(2);
      expect([verdict.status, verdict.tried.timing + verdict.tried.seed]).toEqual([status, runs]);
    },
  );

  it('do not show a fix if the entry lacks the variables that Compose takes from the shell', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'splitbrain-shell-'));
    const compose = join(folder.path, 'compose.yaml');
    writeFileSync(compose, 'services: { cache: { image: "redis:${SHOP_REDIS:-7}" } }');
    const [broken, fixed] = [await defineApi(true), await defineApi(false, { compose })];
    const entry = await onNextMacrotask(() => recordExpectation(broken, '1', 'holds', '0.1.0'));
    const verify = (environment) =>
      onNextMacrotask(() => verifyEntry(fixed, { ...entry, environment }, { effort: 1 / 12 }));
    expect(await verify({})).toMatchObject({
      status: 'not checked',
      sentence: expect.stringMatching(/(?=.*COMPOSE_FILE)(?=.*SHOP_REDIS)/),
    });
    expect((await verify({ shell: '{}' })).status).toBe('fixed');
  });
});

describe('experiments', () => {
  const entry = fileURLToPath(new URL('../campaign/lobby/server.js', import.meta.url));
  const defineLobby = () =>
    define({
      services: { api: { entry, env: { BUG: '0' } } },
      client,
      checks: { 'requests-linearizable': true },
      duration: '1s',
    });

  it('are the only runs of their strategy, and the others remain', async () => {
    const { tally } = await runCampaign({
      subjects: [await defineLobby()],
      seeds: parseSeeds('2..2'),
      plan: { strategy: 'experiments' },
      workers: 0,
    });
    const [{ planned, ...coverage }] = listExperimentCoverage(tally);
    expect(tally).toMatchObject({ runs: 1, passed: 1, experimentRuns: 1 });
    expect(coverage).toMatchObject({ remaining: planned - 1, remainingSeeds: `1..${planned}` });
  });

  it('on the same routes replace a saved one', async () => {
    const subject = await defineLobby();
    const plan = await onNextMacrotask(() => PLANNER.listExperiments(compileDocument(subject)));
    const [experiment] = plan;
    expect((await listRelated(subject, { experiment }))[0]).toMatchObject({ experiment });
    const requests = experiment.requests.map((request) => ({ ...request, route: 'POST /gone' }));
    expect(await listRelated(subject, { experiment: { ...experiment, requests } })).toEqual([]);
  });
});
