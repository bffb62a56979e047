import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { serializeCampaign } from '../../../src/report/campaign/campaign-json.ts';
import { formatCampaign } from '../../../src/report/campaign/campaign-text.ts';
import { formatHandlerCoverage } from '../../../src/report/campaign/handler-coverage.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { runCampaign, type CampaignOptions } from '../../../src/search/campaign/campaign.ts';
import { listHandlers } from '../../../src/search/campaign/handler-tally.ts';
import { parseSeeds } from '../../../src/search/campaign/seeds.ts';
import type { Subject } from '../../../src/search/documents/document.ts';
import { isCoverageEnabled } from '../../../src/services/runtime/processes.ts';
import { define } from '../lifecycle/support.ts';
import type { Definition } from '../define/service-runs.ts';
import { createProject } from '../../services/runtime/modules/temporary-project.ts';
import { toySubject } from '../../search/toy-subject.ts';

const API = `import { createServer } from 'node:http';
import assert from 'node:assert';
import 'library';
interface Unused {
  readonly name: string;
}
const parse = (text: string) => { try { return JSON.parse(text); } catch { return new Error('bad').stack; } };
const check = () => { try { try { null!.x; } catch { assert(parse === null); } } catch (e) { return e.message; } };
createServer((request, response) => {
  if (Math.random() < 0.5) Promise.reject(new Error()).catch(() => null);
  const copy = new Function(\`return (\${parse})("1") + (\${parse})("{").length * 0\`)();
  response.end(JSON.stringify([parse('{'), String(parse), copy, check()]));
})
  .on('error', () => process.exit(1))
  .listen(3000);
`;
const UNUSED_HANDLER = 'try {} catch {}';

function defineApi(changes: Partial<Definition> = {}): Promise<Subject> {
  const root = createProject({
    'api.ts': API,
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

describe('the error handlers of a campaign', () => {
  it('are those of the services, at their TypeScript lines, and change no run', async () => {
    const result = await fuzz(await defineApi());
    // The repeated runs have no probes, and the responses contain stacks and source text.
    expect(result.tally).toMatchObject({ passed: 4, verified: 4, divergenceCount: 0 });
    const handlers = listHandlers(result.tally.errorHandlers!);
    expect(handlers).toMatchObject([
      { file: 'api.ts', line: 7, kind: 'catch block', runs: 4 },
      { line: 8, runs: 4 },
      { line: 10, kind: 'rejection handler' },
      { line: 14, kind: 'error listener', runs: 0 },
    ]);
    expect(handlers[2]!.runs).toBeGreaterThan(0);
    expect(handlers[2]!.runs).toBeLessThan(4);
    expect(formatCampaign(result, PLAIN).join('\n')).toMatch(
      /never ran \(3 of 4 ran\)\n +api\.ts:14 +error listener\n\n/,
    );
    expect(serializeCampaign(result, false)).toMatchObject({
      coverage: { errorHandlers: handlers },
    });
  });

  it.each([
    // The probes would disturb a coverage tool.
    ['auto', {}, !isCoverageEnabled()],
    ['auto', { errorHandlers: false }, false],
  ] as const)('with the profile %s and %j are recorded: %s', async (faults, plan, isRecorded) => {
    const { tally } = await fuzz(await defineApi({ faults }), { plan, seeds: parseSeeds('1') });
    expect('errorHandlers' in tally).toBe(isRecorded);
  });

  it('cannot be requested for a protocol', async () => {
    await expect(fuzz(toySubject())).rejects.toThrow('--error-handlers');
  });

  it('are cut off in the text', () => {
    const keys = Array.from({ length: 23 }, (_, line) => [`${line + 1}:1:catch block`, 0] as const);
    const lines = formatHandlerCoverage({ errorHandlers: { 'a.js': Object.fromEntries(keys) } });
    expect(lines.slice(-2).join()).toMatch(/a\.js:20 .*3 more/);
  });
});
