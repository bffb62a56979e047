import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readHistory } from '../../src/history/formats/read-history.ts';
import { matchMessage } from '../message.ts';
import { Workshop } from './cli.ts';
import { RUN_JSON } from './json-shapes.ts';
import { SCENARIOS } from './scenario-texts.ts';

let shop: Workshop;

beforeAll(() => {
  shop = new Workshop();
  for (const [name, text] of Object.entries(SCENARIOS)) shop.write(`${name}.yaml`, text);
});
afterAll(() => {
  shop.remove();
});

const runOf = (stdout: string) => RUN_JSON.parse(JSON.parse(stdout)).runs[0]!;

describe('splitbrain run', () => {
  it('exits with 0 and prints the verdict, the evidence and the totals for a passing run', async () => {
    const { code, stdout, stderr } = await shop.cli(['run', 'passes.yaml']);
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /^✓ passes › all \d+ properties passed {3}seed 1 {3}[\d.]+ m?s virtual {3}\d+ events {3}trace [0-9a-f]{8}\n {2}for a test\n {4}\d+ of \d+ operations succeeded \(\d+ .*\n(?: {4}(?:start-up|read latency|write latency) .*\n)*1 passed, 0 failed, 0 inconclusive\n$/,
    );
    expect(stderr).toBe('');
  });

  it('prints warnings for user files, but not for bundled ones', async () => {
    const bundled = new URL('../../scenarios/etcd/etcd-all-pass.yaml', import.meta.url);
    shop.write('all-pass.yaml', readFileSync(bundled));
    expect((await shop.cli(['run', 'all-pass.yaml', '--no-files'])).stderr).toMatch(
      /^warning: .*liveness/,
    );
    expect((await shop.cli(['run', 'etcd-all-pass', '--no-files'])).stderr).toBe('');
  });

  it('exits with 1 when a property is violated', async () => {
    const { code, stdout } = await shop.cli(['run', 'fails.yaml', '--no-files']);
    expect(code).toBe(1);
    expect(stdout).toMatch(/^✗ fails › logs-converge, liveness {3}seed 1 /);
    expect(stdout.split('\n').slice(1, 3)).toEqual(matchMessage('leader'));
    expect(stdout.trimEnd().split('\n').at(-1)).toBe('0 passed, 1 failed, 0 inconclusive');
  });

  it('exits with 2 when the run is inconclusive', async () => {
    const { code, stdout } = await shop.cli(['run', 'vacuous.yaml', '--no-files']);
    expect(code).toBe(2);
    expect(stdout).toMatch(/^\? vacuous › faults-took-effect not exercised /);
    expect(stdout).toEqual(matchMessage('f1 (kill)'));
  });

  it('the worst run decides the exit code: 1, then 2, then 0', async () => {
    const args = ['run', 'passes.yaml', 'vacuous.yaml', 'fails.yaml', '--no-files', '-q'];
    expect((await shop.cli(args)).code).toBe(1);
    expect((await shop.cli(args.filter((arg) => arg !== 'fails.yaml'))).code).toBe(2);
  });

  it('--quiet prints nothing for passing runs', async () => {
    expect((await shop.cli(['run', 'passes.yaml', '-q', '--no-files'])).stdout).toBe('');
  });

  it('--json prints one object of the documented shape and nothing else', async () => {
    const { code, stdout, stderr } = await shop.cli([
      'run',
      'faulty.yaml',
      '--seed',
      '0017',
      '--json',
    ]);
    expect(code).toBe(0);
    expect(stderr).toBe('');
    expect(runOf(stdout)).toMatchObject({ scenario: 'faulty', seed: '0017' });
  });

  it('-v prints a timeline of faults, elections and client operations', async () => {
    const { stdout } = await shop.cli(['run', 'faulty.yaml', '-v', '--no-files']);
    expect(stdout).toMatch(/^faulty: for a test\n/);
    expect(stdout).toEqual(matchMessage('planned', 'f1', '300ms', 'kill', 'leader', '100ms'));
    expect(stdout).toMatch(/ becomes leader in term \d/);
    expect(stdout).toMatch(/ c1 invokes: (read|write) x/);
    expect(stdout).toContain('--- all faults are healed ---');
    expect(stdout).toMatch(/✓ linearizable +passed/);
  });

  it('writes run.json, schedule.json and history.jsonl, and updates last and last-failed', async () => {
    const run = runOf((await shop.cli(['run', 'fails.yaml', '--json'])).stdout);
    const folder = join('.splitbrain', 'runs', 'fails', `${run.hash.slice(0, 8)}-1`);
    expect(readdirSync(shop.path(folder)).sort((a, b) => (a < b ? -1 : 1))).toEqual([
      'history.jsonl',
      'run.json',
      'schedule.json',
    ]);
    for (const name of ['last', 'last-failed'])
      expect(readFileSync(shop.path('.splitbrain', 'runs', name), 'utf8')).toBe(`${folder}\n`);
    const record = JSON.parse(readFileSync(shop.path(folder, 'run.json'), 'utf8')) as object;
    expect(record).toMatchObject({
      seed: '1',
      hash: run.hash,
      outcome: 'failed',
      node: process.version,
      scenarioFile: 'fails.yaml',
      scenarioText: SCENARIOS.fails,
    });
    const { history } = await readHistory(shop.path(folder, 'history.jsonl'));
    expect(history.length).toBeGreaterThan(0);
  });

  it('reports an invalid file before running, and runs the others', () => {
    shop.write('wrong.yaml', 'name: wrong\n');
    // The message lists the protocols, to which other test files add in this process.
    const { code, stdout, stderr } = shop.spawned(['run', 'stale.yaml', 'wrong.yaml']);
    expect(code).toBe(64);
    expect(stdout).toEqual(matchMessage('1 passed', '0 failed', '0 inconclusive'));
    expect(stderr).toEqual(matchMessage('wrong.yaml:1:1: protocol', 'fix:'));
  });
});

describe('splitbrain replay', () => {
  it('verifies the hash of the last run', async () => {
    await shop.cli(['run', 'faulty.yaml', '--seed', '5']);
    const { code, stdout } = shop.spawned(['replay', 'last']);
    expect(code).toBe(0);
    expect(stdout).toEqual(matchMessage(/trace [0-9a-f]{16} verified/, '1 passed'));
  });

  it('needs neither the scenario file nor its seed', async () => {
    shop.write('gone.yaml', SCENARIOS.faulty.replace('name: faulty', 'name: gone'));
    const { hash } = runOf(
      (await shop.cli(['run', 'gone.yaml', '--seed', 'any text', '--json'])).stdout,
    );
    shop.write('gone.yaml', 'name: another thing\n');
    const replayed = runOf((await shop.cli('replay last --json')).stdout);
    expect(replayed).toMatchObject({ hash, seed: 'any text' });
  });

  it('exits with 3 when the recorded hash differs', async () => {
    await shop.cli(['run', 'faulty.yaml']);
    const file = shop.path(
      readFileSync(shop.path('.splitbrain/runs/last'), 'utf8').trim(),
      'run.json',
    );
    const text = readFileSync(file, 'utf8');
    writeFileSync(file, text.replace(/"hash": "[0-9a-f]{16}"/, '"hash": "0123456789abcdef"'));
    for (const command of ['replay', 'show']) {
      const { code, stderr } = await shop.cli([command, 'last']);
      expect(code).toBe(3);
      expect(stderr).toEqual(matchMessage(/^! /, '0123456789abcdef'));
    }
    writeFileSync(file, text);
  });

  it('exits with 3 when the hash differs from --expect', async () => {
    const other = await shop.cli(['replay', 'faulty.yaml', '--expect', '00000000']);
    expect(other.code).toBe(3);
    expect(other.stderr).toEqual(matchMessage(/^! .* twice/m));
    expect((await shop.cli(['replay', 'faulty.yaml', '--expect', 'xyz'])).code).toBe(64);
  });

  it('--without omits faults, also in the reproduce command', async () => {
    const { runs } = RUN_JSON.parse(
      JSON.parse((await shop.cli(['replay', 'faulty.yaml', '--without', 'f1', '--json'])).stdout),
    );
    expect(runs[0]).toMatchObject({ faults: [{ id: 'f2' }], expectedHash: null });
    const again = await shop.cli(`${runs[0]!.reproduce} --json`);
    expect(runOf(again.stdout).hash).toBe(runs[0]!.hash);
    const unknown = await shop.cli(['replay', 'faulty.yaml', '--without', 'f9']);
    expect(unknown.code).toBe(64);
    expect(unknown.stderr).toEqual(matchMessage('--without', 'f9', 'f1, f2'));
  });

  it('runs an edited schedule with a note, and does not report nondeterminism', async () => {
    const { hash } = runOf((await shop.cli(['run', 'faulty.yaml', '--json'])).stdout);
    const folder = readFileSync(shop.path('.splitbrain/runs/last'), 'utf8').trim();
    const file = shop.path(folder, 'schedule.json');
    const schedule = JSON.parse(readFileSync(file, 'utf8')) as unknown[];
    writeFileSync(file, JSON.stringify(schedule.slice(1)));
    const edited = await shop.cli(['replay', 'last', '--json']);
    expect(edited.code).toBe(0);
    expect(edited.stderr).toEqual(matchMessage('schedule.json'));
    expect(runOf(edited.stdout).hash).not.toBe(hash);
    expect(runOf(edited.stdout).reproduce).toContain(`npx splitbrain replay ${folder} --expect`);
    writeFileSync(file, '[{ "id": "f1" }]');
    const broken = await shop.cli(['replay', 'last']);
    expect(broken.code).toBe(64);
    expect(broken.stderr).toEqual(matchMessage(/schedule\.json:1:\d+: \[0\]\.start/));
    writeFileSync(file, JSON.stringify(schedule, null, 4));
    expect((await shop.cli(['replay', 'last'])).code).toBe(0);
  });

  it('a bundled scenario is reproduced by its name', async () => {
    const { stdout } = await shop.cli(['run', 'default-faults', '--json', '--no-files']);
    expect(runOf(stdout).reproduce).toMatch(
      /^npx splitbrain replay raft\/default-faults --seed 1 --expect [0-9a-f]{8}$/,
    );
  });

  it.each([
    ['no run was recorded', ['replay', 'last'], matchMessage()],
    ['none has failed', ['replay', 'last-failed'], matchMessage('last')],
    ['a folder is no run', ['replay', 'elsewhere'], matchMessage('"elsewhere"')],
  ])('%s', async (_, args, message) => {
    const other = new Workshop();
    mkdirSync(other.path('elsewhere'));
    if (args.includes('last-failed')) await other.cli(['run', 'showcase']);
    const { code, stderr } = await other.cli(args);
    expect([4, 64]).toContain(code);
    expect(stderr).toEqual(message);
    other.remove();
  });
});
