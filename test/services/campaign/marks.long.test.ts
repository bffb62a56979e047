import { expect, it } from 'vitest';

import { describeMarks } from '../../../src/report/campaign/mark-lines.ts';
import { runCampaign } from '../../../src/search/campaign/campaign.ts';
import { parseSeeds } from '../../../src/search/campaign/seeds.ts';
import { emptyTally, mergeTally } from '../../../src/search/campaign/tally.ts';
import { evaluateCampaign } from '../../../src/search/campaign/verdict.ts';
import { simulate } from '../../../src/services/define/simulate.ts';
import { matchMessage } from '../../message.ts';
import { sendAll, type Definition } from '../define/service-runs.ts';
import { define } from '../lifecycle/support.ts';

const locate = (file: string): URL => new URL(`programs/marking-${file}`, import.meta.url);
const withServer = (env = {}): Definition => ({
  services: { api: { entry: locate('server.mjs'), env } },
  faults: 'none',
});
const killAt = (mark: string, mayMiss = false) =>
  [{ when: { mark }, kind: 'kill', target: 'api', for: '10ms', mayMiss }] as const;
const client = sendAll('GET /', 'GET /');

async function search(definition: Definition, seeds = '2') {
  const subjects = [await define(definition)];
  const result = await runCampaign({ subjects, seeds: parseSeeds(seeds), workers: 0 });
  const [usual, strict] = [false, true].map((isStrict) => evaluateCampaign(result, isStrict));
  return { ...result, usual: usual!, strict: strict!, lines: describeMarks(result, false) };
}

it('counts the marks of threads and forked processes, and adds up shards', async () => {
  const definition = { ...withServer({ CHILDREN: '1' }), client, requiredMarks: ['in a child'] };
  const [late, early] = [await search(definition, '10..10'), await search(definition, '9..9')];
  expect(late.strict.verdict).toBe('passed');
  const sum = emptyTally();
  for (const { tally } of [late, early]) mergeTally(sum, JSON.parse(JSON.stringify(tally)));
  expect(sum.ownMarks).toEqual({
    test: ['heard', 'in a child', 'in a thread', 'served'].map((name) => ({
      name,
      runs: 2,
      seed: '9',
    })),
  });
});

it('counts marks beside an adapter', async () => {
  const { tally } = await search(
    {
      ...withServer(),
      adapter: { contract: 'store', entry: locate('adapter.mjs'), timeout: '100ms' },
      workload: { keys: 1 },
    },
    '1',
  );
  expect(tally.ownMarks!['test']!.map(({ name }) => name)).toEqual(['in the adapter', 'served']);
});

it('starts a fault at a mark, and does not pass if its name is misspelt', async () => {
  const { tally } = await search({ ...withServer(), client, faults: killAt('served') });
  expect(tally.faults['kill']).toMatchObject({ bit: 2 });
  const { usual } = await search({ ...withServer(), client, faults: killAt('servd') });
  expect(usual.verdict).toBe('inconclusive');
});

it('names a required mark and an optional trigger that no run reached', async () => {
  const { strict, lines } = await search({
    ...withServer(),
    client,
    requiredMarks: ['served', 'servd'],
    faults: killAt('never', true),
  });
  expect(strict.verdict).toBe('inconclusive');
  expect(strict.missed.filter((goal) => goal.includes('mark'))).toEqual([
    expect.stringContaining('"servd"'),
  ]);
  expect(lines.join('\n')).toEqual(matchMessage('"never"', '"servd"', '2 runs', 'seed 1'));
});

it('requires a mark only on request', async () => {
  const { usual, strict } = await search({ ...withServer(), client, requiredMarks: ['never'] });
  expect([usual.verdict, strict.verdict]).toEqual(['passed', 'inconclusive']);
});

it.each([
  ['object', 'api'],
  ['long', '81'],
  ['reserved', 'constructor'],
  ['many', 'request 100'],
  ['random', '100'],
])('does not pass with invalid marks: %s', async (INVALID, data) => {
  const { usual } = await search({ ...withServer({ INVALID }), client });
  expect(usual.verdict).toBe('inconclusive');
  expect(usual.reasons[0]!).toEqual(matchMessage(data));
});

it('refuses required marks outside a campaign', () => {
  expect(() => simulate({ nodes: { a: () => ({}) }, requiredMarks: ['x'] })).toThrow(
    'requiredMarks',
  );
});
