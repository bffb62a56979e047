import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { serializeCampaign } from '../../../src/report/campaign/campaign-json.ts';
import { formatCampaign } from '../../../src/report/campaign/campaign-text.ts';
import { formatLcov } from '../../../src/report/campaign/lcov.ts';
import { collectSourceCoverage } from '../../../src/report/html/branch-data.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { runCampaign, type CampaignOptions } from '../../../src/search/campaign/campaign.ts';
import { isErrorHandler, listBranches } from '../../../src/search/campaign/branch-tally.ts';
import { DEFAULT_PLAN } from '../../../src/search/campaign/seed-runner.ts';
import { listedSeeds, parseSeeds } from '../../../src/search/campaign/seeds.ts';
import type { Subject } from '../../../src/search/documents/document.ts';
import { define } from '../lifecycle/support.ts';
import type { Definition } from '../define/service-runs.ts';
import { createProject } from '../../services/runtime/modules/temporary-project.ts';
import { toySubject } from '../../search/toy-subject.ts';

const API = `import { createServer } from 'node:http';
import assert from 'node:assert';
import 'library'; import { observe } from './observe.mjs';
interface Unused {
  readonly name: string;
}
const parse = (text: string) => { try { return JSON.parse(text); } catch { return new Error('bad').stack; } };
const check = () => { try { try { null!.x; } catch { assert(parse === null); } } catch (e) { return e.message; } };
createServer((request, response) => {
  if (Math.random() < 0.5) Promise.reject(new Error()).catch(() => null);
  const copy = new Function(\`return (\${parse})("1") + (\${parse})("{").length * 0\`)();
  response.end(JSON.stringify([parse('{'), String(parse), copy, check(), observe()]));
})
  .on('error', () => process.exit(1))
  .listen(3000);
`;
const OBSERVE = `import { getCallSites } from 'node:util'; import assert from 'node:assert';
const a = {}, yes = true, fail = (work) => { try { work(); } catch (error) { return error.stack; } };
const raw = (work) => { const old = Error.prepareStackTrace; Error.prepareStackTrace = (_, [site]) => [site.getColumnNumber(), String(site).split(':').pop()]; try { return fail(work); } finally { Error.prepareStackTrace = old; } };
const works = [() => a.b.c.d, () => (yes ? a.b.c.d : 0), () => (yes ? a.b : 0)(), () => missing, () => { if (yes) a.b.c.d; }, () => { switch (1) { case 1: a.b.c.d; } }, () => { if (yes) assert([0].every((x) => x)); }];
a.named = yes ? function () { if (yes) null.x; } : null;
export const observe = () => [...[...works, a.named].flatMap((work) => [fail(work), String(work)]), raw(works[1]), yes ? getCallSites()[0].columnNumber : 0];
`;
const UNUSED_HANDLER = 'try {} catch {}';

function defineApi(changes: Partial<Definition> = {}): Promise<Subject> {
  const root = createProject({
    'api.ts': API,
    'observe.mjs': OBSERVE,
    'job.cjs': UNUSED_HANDLER,
    'client.mjs': `${UNUSED_HANDLER}\nexport const client = ({ http }) => http.get('api', '/');`,
    'node_modules/library/index.js': UNUSED_HANDLER,
  });
  return define({
    services: {
      api: { entry: join(root, 'api.ts') },
      migrate: { entry: join(root, 'job.cjs'), job: true, dependsOn: ['api'] },
    },
    clients: { entry: join(root, 'client.mjs') },
    ...changes,
  });
}

function fuzz(subject: Subject, options: Partial<CampaignOptions> = {}) {
  const plan = { errorHandlers: true, verifyPercent: 100 };
  return runCampaign({ subjects: [subject], seeds: parseSeeds('4'), workers: 0, plan, ...options });
}

describe('the branches of a campaign', () => {
  it('are those of the services, at their TypeScript lines, and change no run', async () => {
    const subject = await defineApi();
    const result = await fuzz(subject);
    // The repeated runs have no probes, and the responses contain stacks and source text.
    expect(result.tally).toMatchObject({ passed: 4, verified: 4, divergenceCount: 0 });
    const branches = listBranches(result.tally);
    expect([...new Set(branches.map(({ file }) => basename(file)))]).toEqual([
      'api.ts',
      'observe.mjs',
    ]);
    const handlers = branches.filter((one) => isErrorHandler(one) && one.file.endsWith('api.ts'));
    expect(handlers).toMatchObject([
      { line: 7, kind: 'catch block', runs: 4, first: { seed: '1' } },
      { line: 8, runs: 4 },
      { line: 8, runs: 4 },
      { line: 10, kind: 'rejection handler' },
      { line: 14, kind: 'error listener', runs: 0 },
    ]);
    const { runs, first } = handlers[3];
    expect(runs).toBeGreaterThan(0);
    expect(runs).toBeLessThan(4);
    const replay = await fuzz(subject, { seeds: listedSeeds([first!.seed], 'one') });
    expect(listBranches(replay.tally)).toContainEqual({ ...handlers[3], runs: 1 });
    expect(formatCampaign(result, PLAIN).join('\n')).toMatch(/\n +api\.ts:14 +error listener\n/);
    expect(formatCampaign({ ...result, plan: DEFAULT_PLAN }, PLAIN).join('\n')).toMatch(
      /\)\n +api\.ts:14 +\.on\('error', \(\) => process\.exit\(1\)\)\n/,
    );
    const { coverage } = serializeCampaign(result, false) as { coverage: Record<string, object[]> };
    expect(coverage.errorHandlers).toContainEqual({
      file: 'api.ts',
      line: 14,
      column: 16,
      kind: 'error listener',
      runs: 0,
    });
    expect(coverage.branches).toContainEqual(
      expect.objectContaining({ line: 10, runs, seed: first!.seed }),
    );
    expect(formatLcov(result.tally)).toMatch(/^BRDA:14,0,\d+,0$/m);
    expect(collectSourceCoverage(result)!.files[0].lines).toEqual(API.split('\n'));
  });

  it.each([
    [{}, true],
    [{ errorHandlers: false }, false],
  ] as const)('with the plan %j are recorded: %s', async (plan, isRecorded) => {
    const { tally } = await fuzz(await defineApi(), { plan, seeds: parseSeeds('1') });
    expect('branches' in tally).toBe(isRecorded);
  });

  it('cannot be requested for a protocol', async () => {
    await expect(fuzz(toySubject())).rejects.toThrow('--error-handlers');
  });
});
