import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { http } from '../../../src/api/services.ts';
import type { PlannedRun } from '../../../src/scenario/model/planned-run.ts';
import { runCampaign } from '../../../src/search/campaign/campaign.ts';
import {
  selectChangedRuns,
  type ChangedFile,
  type Changes,
  type PlanSelection,
} from '../../../src/search/campaign/changed-runs.ts';
import { parseSeeds } from '../../../src/search/campaign/seeds.ts';
import { evaluateCampaign } from '../../../src/search/campaign/verdict.ts';
import { compileDocument, type Subject } from '../../../src/search/documents/document.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { defineOrders, listPlannedRuns } from '../planned-runs/support.ts';
import { writeFiles } from '../../support/git.ts';
import { PROJECT } from './changed-project.ts';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-changed-')));
writeFiles(root, PROJECT);
afterAll(() => {
  rmSync(root, { recursive: true, force: true });
});

const mock = () => http({ '*': { status: 200 } });
const defineShop = (): Promise<Subject> =>
  defineOrders({
    services: {
      api: { entry: join(root, 'api.mjs') },
      reports: { entry: join(root, 'reports.mjs') },
      store: mock(),
      queue: mock(),
    },
    async client({ http, wait }) {
      for (const route of ['order', 'stock', 'report', 'order', 'stock', 'report']) {
        await wait('100ms');
        await http.post('api', `/${route}`, {}, { timeout: '500ms' }).catch(() => null);
      }
    },
    invariants: { holds: () => true },
  });

const toChanges = (...files: (string | ChangedFile)[]): Changes => ({
  revision: 'main',
  commit: 'a'.repeat(40),
  root,
  files: files.map((file) => (typeof file === 'string' ? { path: file } : file)),
});

let shop: Subject;
let plan: PlannedRun[];
beforeAll(async () => {
  shop = await defineShop();
  plan = await listPlannedRuns(shop);
});

const select = (...files: (string | ChangedFile)[]): Promise<PlanSelection> =>
  onNextMacrotask(() => selectChangedRuns(shop, compileDocument(shop), toChanges(...files)));

/** Lists the HTTP requests at which the selected runs inject their first fault. */
function listRequests({ runs }: PlanSelection): string[] {
  const requests = runs.flatMap(
    (number) => /`((?:GET|POST) .*?)`/.exec(plan[number - 1]!.descriptions[0]!)?.[1] ?? [],
  );
  return [...new Set(requests)].sort();
}

describe('the runs that a changed file selects', () => {
  const ORDER = ['POST /order', 'POST /orders'];
  const REPORT = ['GET /sales', 'GET /totals', 'POST /report'];

  it.each([
    ['a TypeScript handler', 'orders.ts', ORDER],
    ['the source of a built file', 'source/stock.ts', ['GET /stock', 'POST /stock']],
    ['a built file', 'dist/stock.js', ['GET /stock', 'POST /stock']],
    ['a handler that calls another service', 'my reports/größe.mjs', REPORT],
  ])('are all calls of its requests: %s', async (_, file, requests) => {
    const selection = await select(file);
    expect(selection).toMatchObject({ attributed: [file], unattributed: [] });
    expect(listRequests(selection)).toEqual(requests);
  });

  it('include the earlier calls of a request, and follow timers', async () => {
    expect((await select('enqueue.mjs')).runs).toEqual((await select('orders.ts')).runs);
  });

  it('are all calls of a service for its start-up code', async () => {
    const requests = listRequests(await select('warm-up.mjs'));
    expect(requests).toEqual(expect.arrayContaining(['GET /sales', 'GET /totals']));
    expect(requests).not.toContain('GET /stock');
  });

  it.each<string | ChangedFile>([
    'round.mjs',
    'fixtures/data.json',
    { path: 'package-lock.json', isUntracked: true },
    { path: 'notes.md', renamedFrom: 'schema.sql' },
  ])('are the whole plan if it is in no stack: %j', async (file) => {
    const { runs, unattributed } = await select('orders.ts', file);
    expect(unattributed).toHaveLength(1);
    expect(runs).toEqual(plan.map(({ number }) => number));
  });

  it('are those of the new name of a moved file', async () => {
    expect(await select({ path: 'orders.ts', renamedFrom: 'old.ts' })).toEqual(
      await select('orders.ts'),
    );
  });

  it('are none for documentation, tests and output', async () => {
    const output = { path: 'shard-1.json', isUntracked: true };
    expect(await select('README.md', 'api.test.ts', output)).toMatchObject({
      runs: [],
      ignored: ['README.md', 'api.test.ts', 'shard-1.json'],
    });
  });
});

describe('a campaign with changes', () => {
  const campaign = (subjects: Subject[], file: string, options = {}) =>
    runCampaign({
      subjects,
      seeds: parseSeeds('2'),
      plan: { strategy: 'systematic' },
      changes: toChanges(file),
      ...options,
    });

  it('does not resume with another selection', async () => {
    const stateFile = join(root, '.splitbrain', 'state.jsonl');
    await campaign([shop], 'source/stock.ts', { stateFile });
    await expect(campaign([shop], 'orders.ts', { stateFile, resume: true })).rejects.toThrow(
      /\(the options /,
    );
  });

  it('passes in a shard that has no run', async () => {
    const result = await campaign([shop], 'orders.ts', { shard: { index: 3, of: 3 } });
    expect([result.tally.runs, evaluateCampaign(result, false).verdict]).toEqual([0, 'passed']);
  });

  it('does not pass if no selected run has finished', async () => {
    const [result, nothing] = [
      await campaign([shop], 'orders.ts'),
      await campaign([shop], 'README.md'),
    ];
    expect(evaluateCampaign({ ...result, tally: nothing.tally }, false).verdict).toBe(
      'inconclusive',
    );
  });
});
