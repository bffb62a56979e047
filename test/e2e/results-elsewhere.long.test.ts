import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { matchMessage } from '../message.ts';
import { cliIn, type CliResult, Workshop } from './cli.ts';

const EXAMPLE = join(import.meta.dirname, '../../examples/orders');
const SCENARIO = `
name: shop
services: { shop: { entry: ../shop.mjs } }
clients: { entry: ./client.mjs, count: 2 }
faults: default
duration: 5s
model: set
`;

/** A project with a service and its CI artifacts: two shards, a run's JSON and its folder. */
let project: Workshop;
/** A directory with the artifacts but without the project. */
let elsewhere: Workshop;
let folder = '';

const FUZZ = [
  'fuzz',
  '--no-state',
  '--no-shrink',
  '--no-files',
  '--json',
  '--seeds',
  '6..9',
  '--strategy',
  'random',
  '-j',
  '0',
];

beforeAll(async () => {
  project = new Workshop();
  elsewhere = new Workshop();
  mkdirSync(project.path('scenarios'));
  mkdirSync(project.path('src/deep'), { recursive: true });
  cpSync(join(EXAMPLE, 'server.js'), project.path('shop.mjs'));
  cpSync(join(EXAMPLE, 'client.js'), project.path('scenarios/client.mjs'));
  project.write('scenarios/shop.yaml', SCENARIO);
  for (const shard of [1, 2]) {
    const { stdout } = await project.cli([...FUZZ, '--shard', `${String(shard)}/2`]);
    project.write(`shard-${String(shard)}.json`, stdout);
  }
  const ran = await project.cli(['run', 'scenarios/shop.yaml', '--seed', '7', '--json']);
  project.write('run7.json', ran.stdout);
  folder = readFileSync(project.path('.splitbrain/runs/last'), 'utf8').trim();
  for (const file of ['shard-1.json', 'shard-2.json', 'run7.json', '.splitbrain'])
    cpSync(project.path(file), elsewhere.path(file), { recursive: true });
}, 60_000);
afterAll(() => {
  project.remove();
  elsewhere.remove();
});

const LINE = 'npx splitbrain replay scenarios/shop.yaml --seed 7 --expect ';

function expectRejected({ code, stderr }: CliResult): string {
  expect(code).toBe(64);
  expect(stderr.split('\n').length).toBeLessThan(6);
  return stderr;
}

describe('CI artifacts without the project', () => {
  it('merge with reproduce commands that work in any checkout', async () => {
    const here = await project.fresh(['merge', 'shard-1.json', 'shard-2.json']);
    const there = await elsewhere.fresh([
      'merge',
      'shard-1.json',
      'shard-2.json',
      '--junit',
      'j.xml',
    ]);
    expect(there).toEqual(here);
    expect(there.code).toBe(1);
    expect(there.stderr).toBe('');
    expect(there.stdout).toContain(`  Reproduce   ${LINE}`);
    expect(readFileSync(elsewhere.path('j.xml'), 'utf8')).toContain(`Reproduce   ${LINE}`);
    const again = await project.fresh(/Reproduce {3}(npx .*)/.exec(there.stdout)![1]!);
    expect(again.code).toBe(1);
    expect(again.stdout).toContain('verified');
  });

  it.each([
    ['report', 'shard-1.json'],
    ['replay', 'the folder'],
  ])('%s %s reports the missing code, and accepts --protocol', async (command, what) => {
    const args = [command, what === 'the folder' ? folder : what];
    expect(expectRejected(await elsewhere.fresh(args))).toEqual(
      matchMessage('scenarios/shop.yaml', '--protocol'),
    );
    const named = await elsewhere.fresh([
      '--protocol',
      project.path('scenarios/shop.yaml'),
      ...args,
    ]);
    expect(named.code).toBe(command === 'replay' ? 1 : 0);
    if (command === 'replay') {
      const word = /Reproduce {3}npx splitbrain replay (\S+)/.exec(named.stdout)![1]!;
      expect(readFileSync(elsewhere.path(word), 'utf8')).toBe(SCENARIO);
    }
  });
});

describe('JSON output as input', () => {
  it('has a reproduce command that works in any checkout', () => {
    const { runs } = JSON.parse(readFileSync(project.path('run7.json'), 'utf8')) as {
      readonly runs: readonly { readonly reproduce: string }[];
    };
    expect(runs[0]!.reproduce).toContain(LINE);
  });

  it('run.json stands for its folder, also from another directory', async () => {
    await project.reload();
    const { code, stdout } = await cliIn(project.path('src/deep'), [
      'replay',
      project.path(folder, 'run.json'),
    ]);
    expect(code).toBe(1);
    expect(stdout).toContain('verified');
  });

  it('is rejected with the right command when it is not a run', async () => {
    const failure =
      /fuzz --json.*seeds 6\.\.7.*\n {2}npx splitbrain replay scenarios\/shop\.yaml --seed 7/;
    for (const command of ['replay', 'run', 'shrink'])
      expect(expectRejected(await project.cli([command, 'shard-1.json']))).toMatch(failure);
    expect(expectRejected(await project.cli(['replay', 'run7.json']))).toContain(`\n  ${LINE}`);
    expect(expectRejected(await project.cli(['report', 'run7.json']))).toContain(
      '\n  npx splitbrain report scenarios/shop.yaml --seed 7\n',
    );
  });
});
