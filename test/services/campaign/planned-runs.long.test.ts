import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';

import { buildCampaignReport } from '../../../src/cli/report/campaign-report.ts';
import { serializeCampaign } from '../../../src/report/campaign/campaign-json.ts';
import { formatCampaign } from '../../../src/report/campaign/campaign-text.ts';
import { serializeShrinkResult } from '../../../src/report/campaign/shrink-text.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { formatRun } from '../../../src/report/text/run-text.ts';
import { PROTOCOLS } from '../../../src/scenario/index.ts';
import { runCampaign, type CampaignOptions } from '../../../src/search/campaign/campaign.ts';
import { nameRun } from '../../../src/search/strategies/auto.ts';
import { CampaignError, listedSeeds, parseSeeds } from '../../../src/search/campaign/seeds.ts';
import { listBuckets } from '../../../src/search/campaign/bucket.ts';
import type { Subject } from '../../../src/search/documents/document.ts';
import { shrink } from '../../../src/search/shrink/shrink.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { runSeed } from '../lifecycle/support.ts';
import { defineOrders, listPlannedRuns } from '../planned-runs/support.ts';
import { toySubject } from '../../search/toy-subject.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-planned-'));
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

const SYSTEMATIC = { plan: { strategy: 'systematic' } } as const;
const campaign = (subject: Subject, seeds: string, options: Partial<CampaignOptions> = {}) =>
  runCampaign({ subjects: [subject], seeds: parseSeeds(seeds), ...options });

let orders: Subject;
let runCount: number;
beforeAll(async () => {
  orders = await defineOrders();
  runCount = (await listPlannedRuns(orders)).length;
});

describe('a campaign with `faults: auto`', () => {
  it('alternates seeds and planned runs until the plan ends', () => {
    const numbers = [1, 2, 3, 4, 2 * runCount, 2 * runCount + 1, 2 * runCount + 2];
    const lengths = { plannedRuns: runCount, experiments: 0 };
    const names = numbers.map((number) => nameRun(lengths, String(number)));
    expect(names).toEqual([
      '1',
      '1.p1',
      '2',
      '1.p2',
      `1.p${runCount}`,
      `${runCount + 1}`,
      `${runCount + 2}`,
    ]);
  });
});

describe('the systematic strategy', () => {
  it('names a failure so that it can be reproduced and shrunk', async () => {
    const result = await campaign(orders, '1', SYSTEMATIC);
    const [bucket] = listBuckets(result.tally);
    const run = await runSeed(orders, bucket!.seed);
    expect(run.hash).toBe(bucket!.hash);
    expect(formatRun(run, PLAIN, false)[1]).toMatch(/^ +injected: \w+/);
    const text = formatCampaign(result, PLAIN, { isVerbose: true }).join('\n');
    expect(text).toContain('--seed 1.p1 --expect');
    expect(text).toMatch(/Injected +\w+/);
    expect(text).toContain(`1 of ${runCount} fault points`);
    expect(text).toContain(`--strategy systematic --seeds 2..${runCount}`);
    const shrunk = await onNextMacrotask(() =>
      shrink({ subject: orders, seed: '1.p1', limits: { maxRuns: 3, explainMs: 0 } }),
    );
    expect(shrunk).toMatchObject({
      seed: '1',
      runName: '1.p1',
      before: { faults: 1 },
      after: { faults: 1 },
      injected: expect.stringContaining('POST /orders/*'),
    });
  });

  it('does not report a fault that shrinking removed as injected', async () => {
    const subject = await defineOrders({ invariants: { never: () => false } });
    const result = await campaign(subject, '1', SYSTEMATIC);
    expect(listBuckets(result.tally)[0]).toHaveProperty('injected');
    const shrunk = await onNextMacrotask(() =>
      shrink({ subject, seed: '1.p1', limits: { maxRuns: 3, explainMs: 0 } }),
    );
    expect(shrunk).not.toHaveProperty('injected');
    const file = join(folder, 'campaign.json');
    const json = {
      ...serializeCampaign(result, false),
      shrunk: [{ ...serializeShrinkResult(shrunk, 'shrunk.yaml'), text: null }],
    };
    writeFileSync(file, JSON.stringify(json));
    Object.assign(PROTOCOLS, subject.protocols);
    onTestFinished(() => void Reflect.deleteProperty(PROTOCOLS, 'test'));
    const report = await onNextMacrotask(() => buildCampaignReport(file));
    expect(report.data.campaign!.buckets[0]).toMatchObject({ run: 0, shrunkFile: 'shrunk.yaml' });
    expect(report.data.campaign!.buckets[0]).not.toHaveProperty('injected');
    expect(report.data.runs[0]!.head.schedule).toHaveProperty('shared');
  });

  it('reports non-determinism in the run without faults', async () => {
    const leaky = await defineOrders({
      async client({ wait }) {
        await wait('1ms');
        readFileSync(import.meta.filename);
      },
    });
    expect((await campaign(leaky, '5', SYSTEMATIC)).tally).toMatchObject({
      runs: 1,
      divergenceCount: 1,
    });
  });

  it('rejects what it cannot plan', async () => {
    const tooLate = await defineOrders({ faults: { profile: 'auto', from: '3s' } });
    for (const [start, phrase] of [
      [() => campaign(toySubject([]), '5', { plan: { strategy: 'experiments' } }), 'has none'],
      [() => campaign(orders, '5', { plan: { strategy: 'systematic', swarm: true } }), '--swarm'],
      [
        () => campaign(orders, '1', { ...SYSTEMATIC, seeds: listedSeeds(['a'], '@seeds') }),
        '@seeds',
      ],
      [() => campaign(orders, '9000..9001', SYSTEMATIC), `1..${runCount}`],
      [() => campaign(tooLate, '5', SYSTEMATIC), 'found no call'],
    ] as const) {
      const running = start();
      await expect(running).rejects.toThrow(CampaignError);
      await expect(running).rejects.toThrow(phrase);
    }
  });
});
