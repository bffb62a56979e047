import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { matchMessage } from '../message.ts';
import { Workshop } from './cli.ts';
import { SCENARIOS } from './scenario-texts.ts';

let shop: Workshop;

beforeAll(() => {
  shop = new Workshop();
  for (const [name, text] of Object.entries(SCENARIOS)) shop.write(`${name}.yaml`, text);
});
afterAll(() => {
  shop.remove();
});

describe('splitbrain diff', () => {
  it('exits with 0 for identical runs', async () => {
    await shop.cli(['run', 'passes.yaml']);
    const { code, stdout } = await shop.cli(['diff', 'last', 'passes.yaml']);
    expect(stdout).toEqual(matchMessage('identical', /[0-9a-f]{16}/));
    expect(code).toBe(0);
  });

  it('exits with 3 for different runs, in text and JSON', async () => {
    const text = await shop.cli(['diff', 'faulty.yaml', '--without', 'f1']);
    expect(text.code).toBe(3);
    expect(text.stdout).toMatch(/ {2}- only A {2}f1 {2}at 300ms {2}kill the leader/);
    expect(text.stdout).toEqual(matchMessage(/event \d+/));
    const json = await shop.cli(['diff', 'faulty.yaml', '--without', 'f1', '--json']);
    const { identical, first, schedule } = JSON.parse(json.stdout) as {
      identical: boolean;
      first: { a: { what: string } };
      schedule: { onlyA: string[]; onlyB: string[] };
    };
    expect([json.code, identical, first.a.what]).toEqual([3, false, 'fault f1']);
    expect([schedule.onlyA.length, schedule.onlyB.length]).toEqual([1, 0]);
  });

  it.each([
    [['faulty.yaml'], matchMessage('--without', '--set', '--other-seed')],
    [['faulty.yaml', '--without', 'f9'], matchMessage('--without f9', 'f1, f2')],
    [['faulty.yaml', 'passes.yaml', '--set', 'a=1'], matchMessage('--set')],
    [['last', '--set', 'topology.servers=5'], matchMessage('--set', 'recorded run')],
  ])('%j is rejected', async (args, message) => {
    const { code, stderr } = await shop.cli(['diff', ...args]);
    expect([code, stderr]).toEqual([64, message]);
  });
});

describe('--set', () => {
  it('diff compares a scenario with its modified copy', async () => {
    const { code, stdout } = await shop.cli([
      'diff',
      'failover-async',
      '--set',
      'config.replicationDelay=10ms',
    ]);
    expect(code).toBe(3);
    expect(stdout).toEqual(matchMessage('mutual-exclusion-grant'));
  });

  it('show, export and report take the changed scenario', async () => {
    const five = ['showcase', '--set', 'topology.servers=5'];
    expect((await shop.cli(['show', ...five])).stdout).toMatch(
      /^ +event +time +n1 n2 n3 n4 n5 c1 c2 /m,
    );
    expect((await shop.cli(['export', ...five, '-f', 'csv'])).stdout).toContain('n5');
    expect((await shop.cli(['report', ...five, '-o', 'five.html'])).code).toBe(0);
    expect((await shop.cli(['report', 'showcase', 'showcase', '--set', 'a=1'])).stderr).toEqual(
      matchMessage('--live', '--set', '--shrink'),
    );
  });
});

describe('splitbrain replay --step', () => {
  it('reads commands from a pipe', () => {
    const script = 'goto cut\\nstate\\ninspect\\n# a comment\\nwhat-if cut\\nquit\\nstep\\n';
    const { code, stdout, stderr } = shop.shell(
      `printf '${script}' | $SPLITBRAIN replay showcase --step`,
    );
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout.split('\n')[0]).toEqual(matchMessage(0, 885, '0.000000 s', 'help'));
    expect(stdout).toContain('(step) goto cut\n');
    expect(stdout).toContain('+ raft.currentTerm: 2');
    expect(stdout).toEqual(matchMessage('cut', 230));
    expect(stdout).toMatch(/\(step\) quit\n$/);
  });

  it('reports an invalid command, continues, and exits with 64', () => {
    const { code, stdout, stderr } = shop.shell(
      "printf 'jump\\nstep\\n' | $SPLITBRAIN replay passes.yaml --step --until 5",
    );
    expect(code).toBe(64);
    expect(stderr).toEqual(matchMessage('"jump"'));
    expect(stdout).toContain('event 6 of ');
  });
});

describe('splitbrain export', () => {
  it('writes to stdout or to a file, the same bytes', async () => {
    const { code, stdout } = await shop.cli(['export', 'faulty.yaml', '--format', 'edn']);
    expect(code).toBe(0);
    const file = await shop.cli(['export', 'faulty.yaml', '-f', 'edn', '-o', 'faulty.edn']);
    expect([file.code, file.stdout]).toEqual([0, '']);
    expect(file.stderr).toMatch(/^faulty\.edn: edn, \d+ bytes\n$/);
    expect(readFileSync(shop.path('faulty.edn'), 'utf8')).toBe(stdout);
  });

  it('an exported history gets the same verdict as the run', async () => {
    await shop.cli(['export', 'passes.yaml', '-f', 'porcupine', '-o', 'passes.json']);
    const { code, stdout } = await shop.cli(['check', 'passes.json', '--model', 'kv', '--json']);
    expect([code, (JSON.parse(stdout) as { verdict: string }).verdict]).toEqual([0, 'holds']);
  });

  it.each([
    [['passes.yaml'], 64, "required option '-f, --format <format>' not specified"],
    [['passes.yaml', '-f', 'pdf'], 64, "argument 'pdf' is invalid. Allowed choices are shiviz, "],
    [
      ['passes.yaml', '-f', 'csv', '-o', 'passes.yaml/x.csv'],
      64,
      'cannot write passes.yaml/x.csv: ',
    ],
  ])('%j exits with %i', async (args, exit, message) => {
    const { code, stderr } = await shop.cli(['export', ...args]);
    expect([code, stderr.includes(message)]).toEqual([exit, true]);
  });
});

describe('a damaged run folder', () => {
  let folder = '';
  beforeAll(async () => {
    await shop.cli(['run', 'faulty.yaml', '--seed', '7']);
    folder = readFileSync(shop.path('.splitbrain/runs/last'), 'utf8').trim();
  });
  const COMMANDS = [
    ['show', 'last', '--to', '3'],
    ['export', 'last', '--format', 'edn'],
    ['diff', 'last', 'passes.yaml'],
    ['replay', 'last'],
  ] as const;

  /** Runs all four commands with one file of the folder replaced or removed. */
  async function runWithDamage(file: string, text: string | null) {
    const path = shop.path(folder, file);
    const whole = readFileSync(path, 'utf8');
    if (text === null) rmSync(path);
    else writeFileSync(path, text);
    const results = [];
    for (const args of COMMANDS) results.push(await shop.cli(args));
    writeFileSync(path, whole);
    return results;
  }

  it('is rejected without run.json', async () => {
    for (const { code, stdout, stderr } of await runWithDamage('run.json', null)) {
      expect([code, stdout]).toEqual([64, '']);
      expect(stderr).toEqual(matchMessage('run.json', 'splitbrain run'));
    }
  });

  it('is rejected with a truncated run.json', async () => {
    const text = readFileSync(shop.path(folder, 'run.json'), 'utf8');
    for (const { code, stderr } of await runWithDamage('run.json', text.slice(0, 500))) {
      expect(code).toBe(64);
      expect(stderr).toEqual(matchMessage('run.json', 'splitbrain run'));
    }
  });

  it('with a different hash, names the mismatch and exports nothing', async () => {
    const record = JSON.parse(readFileSync(shop.path(folder, 'run.json'), 'utf8')) as object;
    const text = JSON.stringify({ ...record, hash: '0123456789abcdef', splitbrain: '0.0.1' });
    const [shown, exported] = await runWithDamage('run.json', text);
    for (const { code, stderr } of [shown!, exported!]) {
      expect(code).toBe(3);
      expect(stderr).toEqual(matchMessage('0.0.1'));
      expect(stderr).toEqual(matchMessage('0123456789abcdef'));
    }
    expect(exported!.stdout).toBe('');
    expect(exported!.stderr).toContain('nothing was written');
  });

  it.each([
    ['printed', []],
    ['in a file', ['-o', 'rows.jsonl']],
  ])('with a different hash, leaves no partial rows %s', async (_, where) => {
    const path = shop.path(folder, 'run.json');
    const whole = readFileSync(path, 'utf8');
    writeFileSync(
      path,
      JSON.stringify({ ...(JSON.parse(whole) as object), hash: '0123456789abcdef' }),
    );
    const { code, stdout, stderr } = await shop.cli(['export', 'last', '-f', 'jsonl', ...where]);
    writeFileSync(path, whole);
    expect([code, stdout]).toEqual([3, '']);
    expect(stderr).toContain('nothing was written');
    expect(readdirSync(shop.path('.')).filter((name) => name.startsWith('rows'))).toEqual([]);
  });

  it('regenerates a truncated history with a note', async () => {
    const text = readFileSync(shop.path(folder, 'history.jsonl'), 'utf8');
    const [shown, exported] = await runWithDamage('history.jsonl', text.slice(0, text.length / 2));
    for (const { code, stderr } of [shown!, exported!]) {
      expect(code).toBe(0);
      expect(stderr).toEqual(matchMessage('history.jsonl'));
    }
  });

  it('ignores later changes to the scenario file', async () => {
    shop.write('faulty.yaml', SCENARIOS.faulty.replace('600ms', '700ms'));
    const { code, stderr } = await shop.cli(['show', 'last', '--to', '3']);
    expect(code).toBe(0);
    expect(stderr).toEqual(matchMessage('faulty.yaml'));
    shop.write('faulty.yaml', SCENARIOS.faulty);
  });
});
