import { fileURLToPath } from 'node:url';
import { describe, expect, it, vi } from 'vitest';

import { formatCampaign } from '../../../src/report/campaign/campaign-text.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { listCampaignNotes } from '../../../src/report/text/note-lines.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runCampaign, type CampaignOptions } from '../../../src/search/campaign/campaign.ts';
import { listExperimentCoverage } from '../../../src/search/campaign/experiment-tally.ts';
import { nameRun, nameRunExperimentsFirst } from '../../../src/search/strategies/auto.ts';
import { parseSeeds } from '../../../src/search/campaign/seeds.ts';
import { evaluateCampaign } from '../../../src/search/campaign/verdict.ts';
import { compileDocument, type Subject } from '../../../src/search/documents/document.ts';
import { withExplicitFaults } from '../../../src/search/documents/explicit.ts';
import { createSimTest, type SimTestOptions } from '../../../src/services/testing/sim-test.ts';
import { define } from '../lifecycle/support.ts';
import { client } from './lobby/client.js';

const entry = fileURLToPath(new URL('lobby/server.js', import.meta.url));
const CHECK = 'requests-linearizable';
const EXPERIMENTS = { plan: { strategy: 'experiments' } } as const;
const MISSING = { route: 'POST /teams', nth: 1 };
const IMPOSSIBLE = { check: CHECK, requests: [MISSING, MISSING] } as const;

const lobby = (BUG: '0' | '1') => ({
  services: { api: { entry, env: { BUG } } },
  client,
  checks: { [CHECK]: true },
  duration: '1s',
});
const campaign = (subject: Subject, seeds: string, options: Partial<CampaignOptions> = {}) =>
  runCampaign({ subjects: [subject], seeds: parseSeeds(seeds), workers: 0, ...options });

describe('the keys of experiments', () => {
  it('turns the checks on with a profile, and keeps them without it', async () => {
    const implied = await define({ ...lobby('0'), checks: {}, faults: 'auto' });
    expect(compileDocument(implied).experimentChecks).toEqual([CHECK, 'requests-atomic']);
    const checks = { 'requests-atomic': false };
    const named = await define({ ...lobby('0'), checks, faults: 'auto' });
    const explicit = compileDocument({
      ...named,
      document: withExplicitFaults(named.document, []),
    });
    expect(explicit.experimentChecks).toEqual([CHECK]);
    expect(explicit.checks).toEqual(compileDocument(implied).checks);
  });

  it.each([
    [{ client: undefined }, /no client/],
    [{ acceptedDifferences: ['POST /members'] }, /acceptedDifferences\[0\]/],
    [{ experiment: { ...IMPOSSIBLE, replicas: 3 } }, /experiment\.replicas/],
    [{ experiment: IMPOSSIBLE, checks: { [CHECK]: false } }, /which is off/],
  ])('refuses %j', (changes, message) => {
    expect(() => simulation({ name: 'lobby', ...lobby('0'), ...changes })).toThrow(message);
  });
});

describe('a campaign with experiments', () => {
  it.each([
    [1, 3, '1 1.e1 1.p1 2 1.e2 3 1.e3 4 5'],
    [3, 1, '1 1.e1 1.p1 2 1.p2 3 1.p3 4 5'],
    [2, 2, '1 1.e1 1.p1 2 1.e2 1.p2 3 4 5'],
    [0, 2, '1 1.e1 2 1.e2 3 4 5 6 7'],
  ])('takes turns with %i planned runs and %i experiments', (plannedRuns, experiments, order) => {
    const names = Array.from({ length: 9 }, (_, index) =>
      nameRun({ plannedRuns, experiments }, String(index + 1)),
    );
    expect(names.join(' ')).toBe(order);
  });

  it('has an experiment of each check in its first round', () => {
    const lengths = { plannedRuns: 2, experiments: 4, secondCheckAt: 3 };
    const names = Array.from({ length: 10 }, (_, index) => nameRun(lengths, String(index + 1)));
    expect(names.join(' ')).toBe('1 1.e1 1.e3 1.p1 2 1.e2 1.p2 3 1.e4 4');
  });

  it('names the first experiments without the systematic plan', () => {
    const countPlannedRuns = vi.fn(() => 2);
    const name = (number: number) =>
      nameRunExperimentsFirst(
        { experiments: 4, secondCheckAt: 3 },
        countPlannedRuns,
        String(number),
      );
    expect([1, 2].map(name)).toEqual(['1.e1', '1.e3']);
    expect(countPlannedRuns).not.toHaveBeenCalled();
    expect([3, 4, 5, 6, 7].map(name)).toEqual(['1', '1.p1', '2', '1.e2', '1.p2']);
  });

  it('does not pass before seed 1 has run', async () => {
    const result = await campaign(await define(lobby('0')), '1');
    expect(result.tally).toMatchObject({ passed: 1, experimentRuns: 1 });
    expect(evaluateCampaign(result, false).verdict).toBe('inconclusive');
  });

  it('reports a failure before the next run', async () => {
    const controller = new AbortController();
    const onFailure = vi.fn(() => controller.abort());
    const options = { onFailure, signal: controller.signal };
    const { seedsDone } = await campaign(await define(lobby('1')), '50', options);
    expect(onFailure.mock.calls).toMatchObject([[{ seed: '1.e1', property: CHECK }, {}]]);
    expect(seedsDone).toBe(1);
  });

  it('lists the routes that no experiment covered', async () => {
    const subject = await define(lobby('0'));
    const [without, covering] = [await campaign(subject, '2..2'), await campaign(subject, '1')];
    const list = ({ tally }) => listExperimentCoverage(tally)[0].checks[0].uncoveredRoutes;
    expect(list(without)).toEqual(['POST /members']);
    expect(formatCampaign(without, PLAIN)).toContain('      POST /members');
    expect(list(covering)).toEqual([]);
  });

  it('names the fix if no check is on, or if the plan is empty', async () => {
    const off = await define({ ...lobby('0'), checks: false });
    await expect(campaign(off, '1', EXPERIMENTS)).rejects.toThrow(`'${CHECK}': true`);
    const reader = await define({
      ...lobby('0'),
      client: async ({ http }) => void (await http.get('api', '/members')),
    });
    await expect(campaign(reader, '1', EXPERIMENTS)).rejects.toThrow(/requests that write data/);
    const lines = formatCampaign(await campaign(reader, '1'), PLAIN);
    expect(lines.join('\n')).toMatch(/experiments +none/);
  });

  it('is inconclusive if its only experiment cannot be carried out', async () => {
    const result = await campaign(await define({ ...lobby('0'), experiment: IMPOSSIBLE }), '1');
    expect(evaluateCampaign(result, false).verdict).toBe('inconclusive');
  });

  it('prints the notes of only the first experiments', () => {
    const notes = [12, 3, 7, 1, 9].map((number) => ({
      kind: 'serial-difference',
      message: `Note ${number}.`,
      runs: 1,
      scenario: 'test',
      seed: `1.e${number}`,
    }));
    const seeds = listCampaignNotes({ notes, runs: 20 }).map((line) => /1\.e\d+/.exec(line)?.[0]);
    expect(seeds).toEqual(['1.e1', '1.e3', '1.e7', undefined]);
  });
});

describe('simTest with experiments', () => {
  const runTest = (options: SimTestOptions, env: Record<string, string> = {}): Promise<void> => {
    const bodies: (() => Promise<void>)[] = [];
    const simTest = createSimTest(
      (_name, body) => bodies.push(body),
      ({ world }) => `failed in ${world.runName}`,
      env,
    );
    simTest('lobby', { seeds: 2, freshSeeds: 0, ...options }, async (sim) => {
      await sim.run();
    });
    return bodies[0]!();
  };

  it('finds the race, and repeats it by its name', async () => {
    await runTest(lobby('0'));
    await expect(runTest(lobby('1'))).rejects.toThrow('failed in 1.e1');
    const env = { SPLITBRAIN_SEED: '1.e1' };
    await expect(runTest(lobby('1'), env)).rejects.toThrow('failed in 1.e1');
  });

  it('begins with seed 1, although a check is named', async () => {
    const options = { ...lobby('1'), always: { never: () => false } };
    await expect(runTest(options)).rejects.toThrow(/failed in 1$/);
  });

  it('does not pass if its only experiment cannot be carried out', async () => {
    await expect(runTest({ ...lobby('0'), experiment: IMPOSSIBLE })).rejects.toThrow(
      'NOT EXERCISED',
    );
  });
});
