import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

import { formatJunitXml } from '../../../src/report/export/junit.ts';
import { formatCampaign } from '../../../src/report/campaign/campaign-text.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { runCampaign, type CampaignOptions } from '../../../src/search/campaign/campaign.ts';
import { parseSeeds } from '../../../src/search/campaign/seeds.ts';
import { evaluateCampaign } from '../../../src/search/campaign/verdict.ts';
import { createSimTest, type SimTestOptions } from '../../../src/services/testing/sim-test.ts';
import { define } from '../lifecycle/support.ts';
import { sendAll, withApi, type Client, type Definition } from '../define/service-runs.ts';
import { client } from './lobby/client.js';
import { CHECK_NAMES } from '../../../src/scenario/model/resilience-checks.ts';

const LINEARIZABLE = { 'requests-linearizable': true };
const KILL = [{ at: '500ms', kind: 'kill', target: 'api', for: '10ms' }] as const;
const reader = { ...withApi(), client: sendAll('GET /'), duration: '1s' };
const lobby = {
  services: { api: { entry: fileURLToPath(new URL('lobby/server.js', import.meta.url)) } },
  client,
  checks: LINEARIZABLE,
  duration: '1s',
};

async function search(definition: Definition, seeds = '2', options: Partial<CampaignOptions> = {}) {
  const subjects = [await define(definition)];
  const result = await runCampaign({ subjects, seeds: parseSeeds(seeds), workers: 0, ...options });
  const text = formatCampaign(result, PLAIN).join(' ').replaceAll(/\s+/g, ' ');
  const { verdict } = evaluateCampaign(result, false);
  expect(formatJunitXml(result, false).includes('<failure')).toBe(verdict !== 'passed');
  const required = evaluateCampaign(result, true);
  return { ...evaluateCampaign(result, false), ...required.counts, text, required };
}

describe('a check that is on and examined nothing', () => {
  it.each<[string, Definition]>([
    ['requests-linearizable', { ...reader, checks: LINEARIZABLE }],
    [
      'requests-atomic',
      { ...reader, client: sendAll('POST /'), checks: { 'requests-atomic': true } },
    ],
    ['graceful-shutdown', { ...reader, faults: KILL, checks: { 'graceful-shutdown': true } }],
    ['workers-recover', { ...reader, faults: KILL, checks: { 'workers-recover': true } }],
    ['requests-recover', { ...reader, checks: true }],
  ])('makes a campaign inconclusive: %s', async (check, definition) => {
    expect(await search(definition)).toMatchObject({
      verdict: 'inconclusive',
      passed: 0,
      inconclusive: 2,
      reasons: [expect.stringContaining(`checks: { '${check}': false }`)],
    });
  });

  it.each<Definition['checks']>([
    true,
    Object.fromEntries(CHECK_NAMES.map((name) => [name, true])),
  ])('is only named with checks: %j, if it cannot apply', async (checks) => {
    const { verdict, text } = await search({ ...reader, faults: KILL, checks });
    expect(verdict).toBe('passed');
    expect(text).toMatch(/skipped workers-recover/);
  });

  it('needs enough seeds for an experiment', async () => {
    expect((await search(lobby, '1')).reasons).toEqual([expect.stringContaining('more seeds')]);
    expect((await search(lobby, '2')).verdict).toBe('passed');
  });

  it('is left to the other parts of a search', async () => {
    expect((await search(lobby, '2', { shard: { index: 1, of: 2 } })).verdict).toBe('passed');
    const { verdict, text } = await search(lobby, '1', { plan: { strategy: 'random' } });
    expect(verdict).toBe('passed');
    expect(text).toContain('not run requests-linearizable');
  });

  it.each<[string, SimTestOptions['checks']]>([
    ['requests-linearizable', LINEARIZABLE],
    ['graceful-shutdown', { 'graceful-shutdown': true }],
  ])('fails a simTest: %s', async (check, checks) => {
    const bodies: (() => Promise<void>)[] = [];
    const simTest = createSimTest((_, body) => bodies.push(body), String, {});
    simTest('reader', { ...reader, checks, seeds: 2, freshSeeds: 0 }, async (sim) => {
      await sim.run();
    });
    await expect(bodies[0]!()).rejects.toThrow(new RegExp(`NOT EXERCISED.*'${check}': false`));
  });
});

it('counts the skipped routes that no client has called since', async () => {
  const skippedRoutes = ['GET /users/:id', 'DELETE /users/:id'];
  const { verdict, text, required } = await search({
    ...reader,
    client: sendAll('GET /users/7'),
    skippedRoutes,
  });
  expect(verdict).toBe('passed');
  expect(text).toContain('never called 1 route: DELETE /users/:id');
  expect(required.verdict).toBe('inconclusive');
  expect(required.missed).toEqual([expect.stringContaining('DELETE /users/:id')]);
});

const rpcClient: Client = async ({ http, wait }) => {
  for (const nickname of ['ada', 'grace']) {
    await wait(200);
    await http.post('api', '/rpc', { jsonrpc: '2.0', method: 'join', nickname }).catch(() => null);
  }
};

it.for<[string, Client]>([['JSON-RPC methods', rpcClient]])(
  'runs the experiments of the %s that a change selects',
  async ([, sender]) => {
    const { entry } = lobby.services.api;
    const root = fileURLToPath(new URL('lobby', import.meta.url));
    const changes = { revision: 'HEAD', commit: '0', root, files: [{ path: 'server.js' }] };
    const options = { plan: { strategy: 'systematic' }, changes } as const;
    const withBug = (BUG: string): Definition => ({
      ...lobby,
      client: sender,
      services: { api: { entry, env: { BUG } } },
    });
    expect((await search(withBug('0'), '2', options)).verdict).toBe('passed');
    expect((await search(withBug('1'), '2', options)).text).toContain(
      'test: requests-linearizable',
    );
  },
);
