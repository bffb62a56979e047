import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, it } from 'vitest';

import { collectPlayground } from '../../../src/cli/report/playground-data.ts';
import { listClaims, ScenarioSearch, searchClaims } from '../../../src/search/index.ts';

const { chapters, scenarios } = collectPlayground([]);
const index = new ScenarioSearch(scenarios);
const search = (query: string): number[] =>
  searchClaims(chapters, query, index.find(query)).map(({ id }) => id);

it('each claim has its own id, a subject, and events only in its own scenarios', () => {
  const claims = listClaims(chapters);
  expect(new Set(claims.map(({ id }) => id)).size).toBe(claims.length);
  for (const { subject, events = [], scenarios: names } of claims) {
    expect(Object.keys(subject)).not.toEqual([]);
    expect(events.filter(({ run }) => run !== undefined && !names.includes(run))).toEqual([]);
  }
});

it('both scenario indexes are up to date', () => {
  const tool = join(import.meta.dirname, '../../../tools/docs/scenario-index.mjs');
  const { status, stderr } = spawnSync(process.execPath, [tool, '--check'], { encoding: 'utf8' });
  expect(status, stderr).toBe(0);
});

it('finds a lesson for each heading and key term of the overview that the course follows', () => {
  const terms = readFileSync(join(import.meta.dirname, 'course-terms.txt'), 'utf8')
    .trim()
    .split('\n');
  expect(terms.filter((term) => search(term).length === 0)).toEqual([]);
});

it.for([
  ['两段提交', 82],
  ['脑裂', 133],
  ['羊群效应', 78],
  ['TCC强一致性方案', 86],
  ['Cache avalanche', 56],
  ['xylophone', undefined],
  ['？', undefined],
] as const)('the first result for %s is claim %s', ([query, id]) => {
  expect(search(query)[0]).toBe(id);
});
