import { expect, it } from 'vitest';

import {
  formatGithubAnnotations,
  formatGithubScenarioNotices,
  formatGithubScenarioSummary,
} from '../../../src/report/export/github.ts';
import type { SharedFailure } from '../../../src/report/export/shared-scenario.ts';
import { parseSeeds, readSubject, runCampaign } from '../../../src/search/index.ts';

const MIB = 1024 * 1024;
const FAILING = `name: tiny
protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config: { tiers: { shop: { asks: { db: {} } } } }
duration: 50ms
liveness: none
faults: none
workload: { mix: { read: 1 } }
require: { metrics: { requests: { atLeast: 1000000 } } }
`;

/** Returns the message of a workflow command as the runner measures it. */
const readMessage = (command: string): string =>
  decodeURIComponent(command.slice(command.indexOf('::', 2) + 2));

const share = (file: string, lines: number) =>
  ({
    failure: { signature: 'linearizable' },
    scenario: { file, text: '# 100%\n'.repeat(lines), command: `replay ${file}` },
  }) as SharedFailure;

it('puts the verdict first, and fits the errors into the limits of a step', async () => {
  const subjects = [readSubject(FAILING, 'tiny.yaml')];
  const result = await runCampaign({ subjects, seeds: parseSeeds('1'), workers: 0 });
  const [bucket] = Object.values(result.tally.buckets);
  const many = Array.from({ length: 12 }, (_, at) => [
    `key${at}`,
    { ...bucket!, signature: `rule-${at}`, sentence: '100%\u0007\n'.repeat(2_000) },
  ]);
  const tally = { ...result.tally, buckets: Object.fromEntries(many) };
  const [verdict, ...errors] = formatGithubAnnotations({ ...result, tally }, false);
  expect(verdict).toMatch(/^::error title=violated::.*\b4\b/);
  expect(errors).toHaveLength(8);
  for (const message of errors.map(readMessage)) {
    expect(message).toHaveLength(4096);
    expect(message.split('\n').at(-1)).toMatch(/^npx splitbrain replay /);
  }
});

it('moves a long scenario to the summary instead of cutting it', () => {
  const shrunk = [share('short.yaml', 500), share('long.yaml', 600)];
  const [short, long] = formatGithubScenarioNotices(shrunk).map(readMessage);
  expect(short).toContain(shrunk[0]!.scenario.text.trimEnd());
  expect(long).not.toContain('100%');
  expect(long).toContain('long.yaml');
  expect(formatGithubScenarioSummary(shrunk, 0)).toContain(shrunk[1]!.scenario.text);
});

it('leaves out whole scenarios that would make GitHub drop the summary', () => {
  const shrunk = [share('long.yaml', 1_000), share('short.yaml', 10)];
  const summary = formatGithubScenarioSummary(shrunk, MIB - 5_000);
  expect(Buffer.byteLength(summary)).toBeLessThanOrEqual(5_000);
  expect(summary).toContain('short.yaml');
  expect(summary).not.toContain('long.yaml');
  expect(formatGithubScenarioSummary(shrunk, MIB)).toBe('');
});
