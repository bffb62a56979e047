// A saved failure is a regression test in each runner, and a scenario's own seed runs first.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

import { cliIn, splitWords } from '../e2e/cli.ts';
import { Installed } from '../runners/installed.ts';

/** Seed 13 shows the stale read, and seeds 1 and 2 do not. */
const SAVED = `seed: '13'
protocol: raft
config: { reads: leaderLocal }
duration: 1s
workload: default
faults: default
`;
const STORE = `import { simTest } from 'splitbrain/node-test';
import { createClient, ForgetfulStore } from './nodes.mjs';

const nodes = { store: ForgetfulStore, c: createClient() };
simTest('store', { nodes, clients: ['c'], seeds: 1, shrink: false }, (sim) => sim.run('1s'));
`;
const useCampaign = (call: string) =>
  `import { campaign } from 'splitbrain/node-test';\n${call};\n`;

let installed: Installed;
let project: string;
const run = (line: string) => installed.run(project, line);
const cli = (line: string) => cliIn(project, splitWords(line, project));

beforeAll(async () => {
  installed = new Installed();
  project = installed.project('saved', {
    'package.json': '{}',
    'saved.yaml': SAVED,
    'nodes.mjs': readFileSync(join(import.meta.dirname, 'project/nodes.mjs'), 'utf8'),
    'store.mjs': STORE,
    'own-seed.mjs': useCampaign("campaign('own', 'saved.yaml', { seeds: 2, shrink: false })"),
    'corpus.mjs': useCampaign("campaign('saved', 'corpus')"),
  });
  await cli('corpus add saved.yaml --expect violated --name open');
  run('node store.mjs');
  expect(await cli('corpus add last-failed --name back')).toMatchObject({ code: 0 });
});
afterAll(() => {
  installed.remove();
});

it.each([
  ['node own-seed.mjs', 1],
  ['splitbrain fuzz saved.yaml -j 0 --no-shrink --seeds 1..2', 2],
])('%s exits with %i', async (line, code) => {
  const result = line.startsWith('splitbrain') ? await cli(line) : run(line);
  expect(result.code).toBe(code);
  expect('text' in result ? result.text : result.stdout).toMatch(
    code === 1 ? /seed 13/ : /not safe/,
  );
});

it('counts the own seed once, in the first shard', async () => {
  const count = async (shard: string) => {
    writeFileSync(join(project, 'own.yaml'), SAVED.replace('13', '4'));
    const line = `splitbrain fuzz own.yaml -j 0 --seeds 4 --shard ${shard} --json`;
    return JSON.parse((await cli(line)).stdout).seeds;
  };
  expect([await count('1/2'), await count('2/2')]).toEqual([3, 1]);
});

it('has one test for each entry', () => {
  const { code, text } = run('node --test-reporter tap corpus.mjs');
  expect([code, text]).toEqual([
    1,
    expect.stringMatching(/not ok \d - saved: back[^]*\nok \d - saved: open/),
  ]);
  expect(text).toContain('splitbrain replay');
});

it('the watchdog ends an endless loop of promises', () => {
  const definition =
    "simulation({ name: 'loop', nodes: { n: () => ({ async onStart() { for (;;) await null; } }) } })";
  const code = `import { simulation } from 'splitbrain';\nexport default ${definition};`;
  writeFileSync(join(project, 'loop.mjs'), code);
  expect(run('SPLITBRAIN_EVENT_SECONDS=0.2 splitbrain run loop.mjs').text).toContain(
    'SPLITBRAIN_EVENT_SECONDS=',
  );
});
