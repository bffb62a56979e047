import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';

import { readSubject, type Subject } from '../../../src/search/documents/document.ts';
import { runCampaign, type CampaignOptions } from '../../../src/search/campaign/campaign.ts';
import { DEFAULT_PLAN } from '../../../src/search/campaign/seed-runner.ts';
import { parseSeeds } from '../../../src/search/campaign/seeds.ts';
import { listBuckets } from '../../../src/search/campaign/bucket.ts';
import { evaluateCampaign } from '../../../src/search/campaign/verdict.ts';
import type { NodeProgram } from '../../../src/sim/engine/env.ts';
import { matchMessage } from '../../message.ts';
import { toy } from '../../scenario/toy-protocol.ts';
import { NEMESIS, toySubject } from '../toy-subject.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-campaign-'));
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

const campaign = (subject: Subject, seeds: string, options: Partial<CampaignOptions> = {}) =>
  runCampaign({ subjects: [subject], seeds: parseSeeds(seeds), ...options });

describe('a campaign', () => {
  it('groups failures by signature and keeps the shortest run of each', async () => {
    const result = await campaign(toySubject(['bug: stale']), '30');
    const buckets = listBuckets(result.tally);
    expect(result.tally).toMatchObject({ runs: 30, failed: 30, passed: 0 });
    expect(buckets.reduce((sum, { count }) => sum + count, 0)).toBe(30);
    expect(buckets.length).toBeLessThan(5);
    for (const bucket of buckets) {
      expect(bucket.signature).toMatch(/^linearizable: [a-z -]+ \[[a-z ]+\]$/);
      const alone = await campaign(toySubject(['bug: stale']), `${bucket.seed}..${bucket.seed}`);
      expect(listBuckets(alone.tally)[0]).toMatchObject({
        hash: bucket.hash,
        events: bucket.events,
      });
    }
  });

  it('covers the union of the outcome pairs of its runs', async () => {
    const subject = toySubject([NEMESIS]);
    const pairsOf = async (seeds: string): Promise<string[]> =>
      Object.keys((await campaign(subject, seeds)).tally.pairs);
    const alone = await Promise.all(['1..1', '2..2', '3..3', '4..4'].map(pairsOf));
    expect(new Set(alone.map(String)).size).toBeGreaterThan(1);
    expect(new Set(await pairsOf('1..4'))).toEqual(new Set(alone.flat()));
  });

  it.each([
    ['throws', 'no-exceptions: TypeError in #apply', 'violated'],
    ['mute', 'liveness', 'violated'],
    ['counts', 'at-most-five-writes', 'violated'],
  ])('finds the planted bug %s as %s', async (bug, signature, verdict) => {
    const result = await campaign(toySubject([`bug: ${bug}`]), '2');
    expect(listBuckets(result.tally)[0]?.signature.replace('.apply', '.#apply')).toBe(signature);
    expect(evaluateCampaign(result, false).verdict).toBe(verdict);
  });

  it('with swarm testing drops requirements that apply only to the original scenario', async () => {
    const file = 'scenarios/commit/2pc-partition.yaml';
    const subject = readSubject(readFileSync(file, 'utf8'), file);
    expect(subject.document.require).toBeDefined();
    const { tally } = await campaign(subject, '40', { plan: { swarm: true } });
    expect(tally).toMatchObject({ runs: 40, failed: 0 });
  });

  it('repeats every failing run, and the requested percentage of passing runs', async () => {
    const failing = await campaign(toySubject(['bug: stale']), '10', {
      plan: { verifyPercent: 0 },
    });
    expect(failing.tally.verified).toBe(10);
    const passing = toySubject();
    const some = await campaign(passing, '60', { plan: { verifyPercent: 25 } });
    expect(some.tally.verified).toBeGreaterThan(3);
    expect(some.tally.verified).toBeLessThan(40);
    const every = await campaign(passing, '10', { plan: { verifyPercent: 100 } });
    expect(every.tally).toMatchObject({ verified: 10, divergenceCount: 0 });
  });

  it('names the first divergent event of non-deterministic code', async () => {
    let boots = 0;
    const leaky = {
      ...toy,
      createServer: (context: Parameters<typeof toy.createServer>[0]): NodeProgram => {
        boots += 1;
        const extra = boots % 2 === 0;
        const server = toy.createServer(context);
        return {
          onStart: () => {
            server.onStart?.();
            if (extra) context.env.send(context.servers[0]!, { type: 'Answer' });
          },
          onMessage: (from, message) => {
            if (message.type === 'Request') server.onMessage?.(from, message, 0);
          },
        };
      },
    };
    const subject = toySubject([], { toy: leaky as unknown as typeof toy });
    const result = await campaign(subject, '1', { plan: { verifyPercent: 100 } });
    const { verdict, reasons } = evaluateCampaign(result, false);
    expect(verdict).toBe('nondeterministic');
    expect(reasons[0]).toEqual(matchMessage('toy-run seed 1', /event \d+: n\d /));
    expect(reasons[0]).toContain('Likely cause: ');
  });

  it("reports code that reads the host's clock as non-deterministic, and names the call", async () => {
    const result = await campaign(toySubject(['bug: reads-the-clock']), '1');
    expect(evaluateCampaign(result, false)).toMatchObject({ verdict: 'nondeterministic' });
    expect(result.tally.divergences[0]).toContain('Date');
  });

  it('reports a property that throws as an error, and continues with the other seeds', async () => {
    const broken = {
      ...toy,
      view: {
        ...toy.view,
        describe: () => {
          throw new RangeError('no such register');
        },
      },
    };
    const subject = toySubject(['bug: mute'], { toy: broken });
    const result = await campaign(subject, '3');
    const { verdict, reasons } = evaluateCampaign(result, false);
    expect(result.tally).toMatchObject({ runs: 3, passed: 0, errorCount: 3 });
    expect(verdict).toBe('error');
    expect(reasons[0]).toEqual(matchMessage('toy-run seed 1', 'RangeError: no such register'));
  });

  it('is inconclusive without operations, and explains what to add', async () => {
    const subject = toySubject();
    const { name, title, protocol, duration } = subject.document;
    const silent = { name, title, protocol, duration, topology: { servers: 2 } };
    const result = await campaign({ ...subject, document: silent }, '2');
    const { verdict, reasons } = evaluateCampaign(result, false);
    expect(verdict).toBe('inconclusive');
    expect(reasons.join()).toEqual(matchMessage());
  });

  it('is inconclusive for a fault that never has an effect only if coverage is required', async () => {
    const subject = toySubject([
      'faults: [{ id: late, when: { mark: leader, nth: 9 }, kind: kill, target: n2, mayMiss: true }, { at: 10ms, for: 100ms, kind: pause, target: n1 }]',
    ]);
    const result = await campaign(subject, '3');
    expect(evaluateCampaign(result, false).verdict).toBe('passed');
    const strict = evaluateCampaign(result, true);
    expect(strict.verdict).toBe('inconclusive');
    expect(strict.missed).toEqual(matchMessage('kill', 3));
  });

  it('fails if an expected violation never occurs', async () => {
    const subject = toySubject(['properties: { linearizable: violated }']);
    const result = await campaign(subject, '3');
    expect(evaluateCampaign(result, false)).toMatchObject({
      verdict: 'violated',
      reasons: [matchMessage('toy-run', 'linearizable', 'violated')],
    });
  });

  it('counts the effects of faults and the operations that succeeded during them', async () => {
    const { tally } = await campaign(toySubject([NEMESIS]), '10');
    expect(tally.operations['read']!.okDuringFaults).toBeGreaterThan(0);
    expect(tally.marks['leader']).toBe(10);
    const kinds = Object.values(tally.faults);
    expect(kinds.length).toBeGreaterThan(5);
    expect(kinds.every(({ drawn, began, bit }) => drawn >= began && began >= bit)).toBe(true);
  });
});

describe('the campaign state file', () => {
  const subject = toySubject(['bug: counts']);

  it('resumes to the same tally despite a partial last line', async () => {
    const whole = await campaign(subject, '80');
    const stateFile = join(folder, 'state.jsonl');
    const controller = new AbortController();
    const first = await campaign(subject, '80', {
      stateFile,
      signal: controller.signal,
      onProgress: () => {
        controller.abort();
      },
    });
    expect(first.ended).toBe('interrupted');
    expect(first.seedsDone).toBeLessThan(80);
    writeFileSync(stateFile, `${readFileSync(stateFile, 'utf8')}{"ranges":[[3,`);
    const second = await campaign(subject, '80', { stateFile, resume: true });
    expect(second.resumed).toBe(first.seedsDone);
    expect(second.tally).toEqual(whole.tally);
  });

  it('can be resumed with a lower verification percentage, as after CI', async () => {
    const stateFile = join(folder, 'twice.jsonl');
    await campaign(subject, '4', {
      stateFile,
      plan: { verifyPercent: 100, builtInVerifyPercent: 5 },
    });
    const second = await campaign(subject, '4', { stateFile, resume: true });
    expect(second.resumed).toBe(4);
  });

  it('cannot be resumed by a different campaign', async () => {
    const stateFile = join(folder, 'other.jsonl');
    await campaign(subject, '2', { stateFile });
    await expect(campaign(subject, '3', { stateFile, resume: true })).rejects.toThrow(
      matchMessage('1..2', '1..3'),
    );
    await expect(
      campaign(subject, '3', { stateFile: join(folder, 'none'), resume: true }),
    ).rejects.toThrow('--resume: cannot read');
  });

  it('names the scenario that changed, or else the options', async () => {
    const stateFile = join(folder, 'changed.jsonl');
    const resume = { stateFile, resume: true };
    const before = toySubject([]);
    await campaign(before, '2', { stateFile });
    await expect(campaign(toySubject([NEMESIS]), '2', resume)).rejects.toThrow(
      `(${before.document.name} has changed)`,
    );
    await expect(
      campaign(before, '2', { ...resume, plan: { ...DEFAULT_PLAN, swarm: true } }),
    ).rejects.toThrow(/\(the options /);
  });

  it('ends the campaign with its results so far if it cannot be written', async () => {
    const result = await campaign(subject, '5000', { stateFile: '/dev/full' });
    expect(result.ended).toBe('state-file');
    expect(result.stateError).toContain('ENOSPC');
  });

  it('keeps the finished seeds when the campaign is aborted', async () => {
    const controller = new AbortController();
    const result = await campaign(subject, '100000', {
      signal: controller.signal,
      onProgress: () => {
        controller.abort();
      },
    });
    expect(result.ended).toBe('interrupted');
    expect(result.tally.runs).toBe(result.seedsDone);
    expect(result.seedsDone).toBeLessThan(100_000);
  });
});
