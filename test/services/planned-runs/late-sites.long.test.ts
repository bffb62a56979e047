import { describe, expect, it } from 'vitest';

import { http } from '../../../src/api/services.ts';
import { readSubject } from '../../../src/search/documents/document.ts';
import { withPlannedFaults } from '../../../src/search/documents/planned-faults.ts';
import { writeScenario } from '../../../src/search/documents/write-scenario.ts';
import { shrink } from '../../../src/search/shrink/shrink.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { define, listProblems, runSeed } from '../lifecycle/support.ts';
import type { Definition } from '../define/service-runs.ts';
import { listPlannedRuns } from './support.ts';

const DIGEST = {
  services: {
    api: { entry: new URL('programs/digest.cjs', import.meta.url) },
    mail: http({ '*': { status: 202 } }),
  },
  async client({ http, wait }) {
    await wait('100ms');
    await http.get('api', '/').catch(() => null);
  },
  faults: { profile: 'auto', until: '1s' },
  checks: false,
  duration: '5s',
} satisfies Definition;

describe('a job that first runs after `duration`', () => {
  it('gets a fault in a longer run, which can be stored and shrunk', async () => {
    const subject = await define(DIGEST);
    const { number } = (await listPlannedRuns(subject)).find(({ extension }) => extension)!;
    expect(number).toBeLessThanOrEqual(8);
    const seed = `1.p${number}`;
    const result = await runSeed(subject, seed);
    expect(listProblems(result)).toHaveProperty(['no-exceptions']);
    expect(Math.round(result.faults[0]!.startUs! / 1e6)).toBe(60);

    const { document } = (await onNextMacrotask(() => withPlannedFaults(subject, seed, null)))!
      .subject;
    const stored = readSubject(writeScenario(document), 'stored.yaml', subject.protocols);
    expect((await runSeed(stored, '1')).hash).toBe(result.hash);

    const shrunk = await onNextMacrotask(() => shrink({ subject, seed }));
    expect(shrunk.document.faults!.map(({ id }) => id)).toEqual(['planned', 'longer-run']);
  });

  it('gets no fault while a client is running, which may rely on `until`', async () => {
    const subject = await define({
      ...DIGEST,
      async client(context) {
        await DIGEST.client(context);
        await context.wait('1m');
      },
    });
    const descriptions = (await listPlannedRuns(subject)).flatMap((run) => run.descriptions);
    expect(descriptions.join()).toContain('GET /');
    expect(descriptions.join()).not.toContain('/digests');
  });
});
