// A saved failure is a regression test in each runner, and a scenario's own seed runs first.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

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
import { createClient, ForgetfulStore, Store } from './nodes.mjs';

const nodes = { store: process.env.FIXED ? Store : ForgetfulStore, c: createClient() };
simTest('store', { nodes, clients: ['c'], seeds: 1 }, (sim) => sim.run('1s'));
`;
const useCampaign = (runner: string, call: string) =>
  `${runner === 'jest' ? "const { campaign } = require('splitbrain/jest');" : `import { campaign } from 'splitbrain/${runner}';`}\n${call};\n`;

let installed: Installed;
let project: string;
const run = (line: string) => installed.run(project, line);

beforeAll(() => {
  installed = new Installed();
  const corpus = "campaign('saved', 'corpus')";
  project = installed.project('saved', {
    'package.json': '{}',
    'saved.yaml': SAVED,
    'nodes.mjs': readFileSync(join(import.meta.dirname, 'project/nodes.mjs'), 'utf8'),
    'store.mjs': STORE,
    'own-seed.mjs': useCampaign(
      'node-test',
      "campaign('own', 'saved.yaml', { seeds: 2, shrink: false })",
    ),
    'corpus.mjs': useCampaign('node-test', corpus),
    'corpus.test.mjs': useCampaign('vitest', corpus),
    'corpus.test.cjs': useCampaign('jest', corpus),
  });
  const add = 'splitbrain corpus add';
  const { code, text } = run(
    `${add} saved.yaml --expect violated --name open && node store.mjs; ${add} last-failed --name back`,
  );
  expect(code, text).toBe(0);
});
afterAll(() => {
  installed.remove();
});

it.each([
  ['node --test own-seed.mjs', 1],
  ['SPLITBRAIN_SEED=2 node --test own-seed.mjs', 0],
  ['splitbrain fuzz saved.yaml -j 0 --no-shrink --seeds 2', 1],
  ['splitbrain fuzz saved.yaml -j 0 --no-shrink --seeds 1..2', 0],
])('%s exits with %i', (line, code) => {
  expect(run(line)).toMatchObject({ code, text: expect.stringMatching(code ? /seed 13/ : /pass/) });
});

it('counts the own seed once, in the first shard', () => {
  const count = (shard: string) => {
    writeFileSync(join(project, 'own.yaml'), SAVED.replace('13', '4'));
    const line = `splitbrain fuzz own.yaml -j 0 --seeds 4 --shard ${shard} --json 2>/dev/null`;
    return JSON.parse(run(line).text).seeds;
  };
  expect(['1/2', '2/2'].map(count)).toEqual([3, 1]);
});

it.each([
  [
    'node --test --test-reporter tap corpus.mjs',
    /not ok \d - saved: back[^]*\nok \d - saved: open/,
  ],
  ['vitest run corpus.test.mjs', /saved: back[^]*1 failed \| 1 passed/],
  ['jest corpus.test.cjs', /saved: back[^]*1 failed, 1 passed/],
])('%s has one test for each entry', (line, tests) => {
  const { code, text } = run(line);
  expect([code, text]).toEqual([1, expect.stringMatching(tests)]);
  expect(text).toContain('splitbrain replay');
});

it('passes once the bug is fixed, but not with an incomplete entry', () => {
  expect(run('FIXED=1 node --test corpus.mjs')).toMatchObject({ code: 0 });
  renameSync(join(project, 'corpus/back.expect.json'), join(project, 'back.json'));
  expect(run('FIXED=1 node --test corpus.mjs')).toMatchObject({
    code: 1,
    text: expect.stringContaining('back.yaml'),
  });
});

it.each([
  "simulation({ name: 'loop', nodes: { n: () => ({ async onStart() { for (;;) await null; } }) } })",
  "defineProtocol({ name: 'loop', nodes: { createServer() { for (;;); }, createClient() {} }, workload: { operations: ['read'] } }); export const scenarios = [{ protocol: 'loop' }]",
])('the watchdog ends %s', (definition) => {
  const code = `import { defineProtocol, simulation } from 'splitbrain';\nexport default ${definition};`;
  writeFileSync(join(project, 'loop.mjs'), code);
  expect(run('SPLITBRAIN_EVENT_SECONDS=0.2 splitbrain run loop.mjs').text).toContain(
    'SPLITBRAIN_EVENT_SECONDS=',
  );
});
