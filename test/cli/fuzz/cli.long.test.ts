import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';

import { BIN, cliIn, withoutThreads, Workshop } from '../../e2e/cli.ts';
import { matchMessage } from '../../message.ts';

const FUZZ_JSON = z.looseObject({
  seeds: z.number(),
  passed: z.number(),
  failed: z.number(),
  inconclusive: z.number(),
  buckets: z.array(
    z.looseObject({
      signature: z.string(),
      seed: z.string(),
      property: z.string(),
      count: z.number(),
      hash: z.string(),
      reproduce: z.string(),
    }),
  ),
  shrunk: z.array(z.looseObject({ file: z.string(), property: z.string(), minimal: z.boolean() })),
  tally: z.looseObject({ runs: z.number() }),
});

const BUGGY = `
name: buggy
title: voters that do not compare logs
protocol: raft
bug: no-up-to-date-check
topology: { servers: 3, clients: 3 }
duration: 1s
liveness: none
workload: { mix: { read: 3, write: 2 }, keys: 1, think: [1ms, 8ms] }
nemesis: { profile: default, gap: [100ms, 200ms], for: [150ms, 300ms] }
`;

let shop: Workshop;
/** A campaign that stops at the first failure of buggy.yaml, and shrinks it. */
let first: z.infer<typeof FUZZ_JSON>;
/** The seed of that failure, as a range. */
let failing: string;
beforeAll(async () => {
  shop = new Workshop(withoutThreads);
  shop.write('buggy.yaml', BUGGY);
  shop.write(
    'sound.yaml',
    BUGGY.replace('bug: no-up-to-date-check\n', '').replace('buggy', 'sound'),
  );
  first = json((await fuzz('buggy.yaml', '--seeds', '20', '--bail', '--json')).stdout);
  failing = `${first.buckets[0]!.seed}..${first.buckets[0]!.seed}`;
});
afterAll(() => {
  shop.remove();
});

const fuzz = (...args: readonly string[]) => shop.cli(['fuzz', ...args]);
const json = (text: string) => FUZZ_JSON.parse(JSON.parse(text));

describe('splitbrain fuzz', () => {
  it('prints a working reproduction command and writes a failing shrunk file for each failure', async () => {
    const { buckets, shrunk } = first;
    expect(buckets.length).toBeGreaterThan(0);
    for (const { reproduce, property } of buckets) {
      expect(reproduce).toMatch(/^npx splitbrain replay buggy\.yaml --seed /);
      const again = await shop.cli(reproduce);
      expect(again.code).toBe(1);
      expect(again.stdout).toContain(`› ${property}`);
      expect(again.stdout).toContain('verified');
    }
    expect(shrunk.length).toBe(Math.min(5, buckets.length));
    for (const { file, property, minimal } of shrunk) {
      expect(minimal).toBe(true);
      const again = await shop.cli(['replay', file]);
      expect(again.code).toBe(1);
      expect(again.stdout).toContain(`› ${property}`);
    }
  });

  it('refuses before the first run if a failing run could not be saved', async () => {
    shop.shell('mkdir -p full/.splitbrain; touch full/.splitbrain/runs');
    const { code, stdout, stderr } = await cliIn(
      shop.path('full'),
      'fuzz ../buggy.yaml --seeds 20 -j 0 --no-shrink --no-state'.split(' '),
    );
    expect(stdout).toBe('');
    expect(stderr).toEqual(matchMessage('.splitbrain/runs'));
    expect(code).toBe(64);
  });

  it('prints the counts as its last line and exits with code 0 if all runs pass', async () => {
    const { code, stdout, stderr } = await fuzz('sound.yaml', '--seeds', '2', '--no-state');
    expect(code).toBe(0);
    expect(stdout.trimEnd().split('\n').at(-1)).toContain('2 passed, 0 failed, 0 inconclusive');
    expect(stderr).toBe('');
  });

  it('writes JUnit XML, an event stream, GitHub annotations and the job summary', async () => {
    const { code, stderr } = await shop.cli(
      [
        'fuzz',
        'buggy.yaml',
        '--seeds',
        failing,
        '--no-shrink',
        '--junit',
        'out/junit.xml',
        '--jsonl',
        'events.jsonl',
      ],
      { env: { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: shop.path('summary.md'), CI: 'true' } },
    );
    expect(code).toBe(1);
    expect(stderr).toMatch(/^::error file=buggy\.yaml,title=[a-z-]+::.*%0A/m);
    expect(readFileSync(shop.path('summary.md'), 'utf8')).toContain(
      '| failure | scenario | runs |',
    );
    const xml = readFileSync(shop.path('out', 'junit.xml'), 'utf8');
    expect(xml).toMatch(/^<\?xml version="1\.0" encoding="UTF-8"\?>\n<testsuites /);
    expect(xml).toMatch(/<testcase classname="buggy" name="linearizable" time="\d+\.\d{3}">/);
    expect(xml).toContain('Reproduce   npx splitbrain replay');
    const events = readFileSync(shop.path('events.jsonl'), 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => (JSON.parse(line) as { event: string }).event);
    expect(events[0]).toBe('campaign.start');
    expect(events).toContain('failure.found');
    expect(events.at(-1)).toBe('campaign.end');
  });

  it.each([
    [['--seeds', '9..3'], 64, matchMessage('9..3')],
    [['--seeds', '10', '--shard', '3/2'], 64, matchMessage('i/n', 1)],
    [['--seeds', '2', '--shard', '1/4'], 64, matchMessage(4)],
    [['--seeds', '@nothing.txt'], 64, matchMessage('nothing.txt')],
    [
      ['--seeds', '5', '--resume', '--state', 'none.jsonl'],
      64,
      matchMessage('--resume', 'none.jsonl'),
    ],
    [['--time', 'soon'], 64, matchMessage('soon')],
  ])('rejects %o with exit code %i', async (args, code, message) => {
    const result = await fuzz('sound.yaml', ...args);
    expect(result.code).toBe(code);
    expect(result.stderr).toEqual(message);
  });

  it('keeps its results and exits with code 70 if the disk is full', async () => {
    const { code, stdout } = await fuzz('sound.yaml', '--seeds', '2', '--state', '/dev/full');
    expect(code).toBe(70);
    expect(stdout).toEqual(matchMessage('ENOSPC'));
  });

  /** Starts an endless campaign, and signals it once it has written progress to its state file. */
  async function interrupt(signal: NodeJS.Signals) {
    const state = `${signal}.jsonl`;
    const args = `fuzz sound.yaml --seeds 1000000 -j 1 --state ${state}`.split(' ');
    const child = spawn(process.execPath, [BIN, ...args], { cwd: shop.folder });
    let stdout = '';
    child.stdout.on('data', (data: Buffer) => (stdout += data.toString()));
    const hasProgress = () =>
      existsSync(shop.path(state)) && readFileSync(shop.path(state), 'utf8').split('\n').length > 2;
    await expect.poll(hasProgress, { timeout: 300_000, interval: 20 }).toBe(true);
    child.kill(signal);
    const [code] = await once(child, 'close');
    return { args, code, stdout };
  }

  it('loses only the runs in progress when killed, and resumes to the same tally', async () => {
    const { args } = await interrupt('SIGKILL');
    const resumed = JSON.parse(
      (await shop.cli([...args, '--resume', '--time', '1ms', '--json'])).stdout,
    );
    expect(resumed.resumedSeeds).toBeGreaterThan(0);
    const whole = await fuzz(
      'sound.yaml',
      '--seeds',
      String(resumed.seeds),
      '--json',
      '--no-state',
    );
    expect(resumed.tally).toEqual(json(whole.stdout).tally);
  });

  it('on SIGTERM prints its summary and exits with code 143', async () => {
    const { code, stdout } = await interrupt('SIGTERM');
    expect(code).toBe(143);
    expect(stdout).toEqual(matchMessage(1000000, '--resume'));
    expect(stdout.trimEnd()).toMatch(/\d+ passed, 0 failed, 0 inconclusive, [\d,]+ seeds not run$/);
  });
});

describe('shards', () => {
  it("take disjoint seeds from an Indexed Job's environment, and merge to the full result", async () => {
    const env = (index: number) => ({
      env: { JOB_COMPLETION_INDEX: String(index), SPLITBRAIN_SHARDS: '3' },
    });
    const args =
      `fuzz buggy.yaml --seeds ${first.seeds}..${first.seeds + 5} --no-shrink --no-state --json`.split(
        ' ',
      );
    const files = [];
    for (const index of [0, 1, 2]) {
      const { stdout } = await shop.cli([...args, '--shard', 'env'], env(index));
      files.push(shop.write(`shard-${index}.json`, stdout));
    }
    const whole = await shop.cli(args);
    const merged = await shop.cli(['merge', ...files, '--json']);
    expect(merged.code).toBe(whole.code);
    const { tally } = FUZZ_JSON.omit({ shrunk: true }).parse(JSON.parse(merged.stdout));
    expect(tally).toEqual(json(whole.stdout).tally);
    const two = await shop.cli(['merge', files[0]!, files[2]!]);
    expect(two.stdout).toEqual(matchMessage('2/3'));
    const half = shop.write('half.json', readFileSync(shop.path(files[1]!), 'utf8').slice(0, 300));
    const killed = await shop.cli(['merge', files[0]!, half, files[2]!]);
    expect(killed.code).toBe(two.code);
    expect(killed.stderr).toContain('half.json: ');
    expect(killed.stdout).toEqual(matchMessage('2/3', 'half.json'));
    const twice = await shop.cli(['merge', files[0]!, files[0]!]);
    expect(twice.code).toBe(64);
    expect(twice.stderr).toEqual(matchMessage('1/3', /\d+\.\.\d+/));
  });

  it('in another format are rejected', async () => {
    shop.write('other.json', '{"runs": []}');
    const { code, stderr } = await shop.cli(['merge', 'other.json']);
    expect(code).toBe(64);
    expect(stderr).toContain('other.json: the format');
  });
});

describe('splitbrain corpus', () => {
  it('saves a shrunk failure, verifies it, and detects the fix', async () => {
    const add = `corpus add ${first.shrunk[0]!.file} --name lost-entry`;
    expect((await shop.cli(add)).code).toBe(0);
    expect(readFileSync(shop.path('corpus', 'lost-entry.yaml'), 'utf8')).toContain(
      '# The smallest run found',
    );
    const verify = await shop.cli('corpus verify --effort 0.01');
    expect(verify.stdout).toContain('lost-entry: still failing');
    expect(verify.code).toBe(0);
    const text = readFileSync(shop.path('corpus', 'lost-entry.yaml'), 'utf8');
    shop.write('corpus/lost-entry.yaml', text.replace('bug: no-up-to-date-check\n', ''));
    const fixed = await shop.cli('corpus verify --effort 0.01');
    expect(fixed.code).toBe(1);
    expect(fixed.stdout).toContain('lost-entry: fixed');
    expect(fixed.stdout).toEqual(matchMessage('"expected"', '"holds"', '.expect.json'));
    const pinned = readFileSync(shop.path('corpus', 'lost-entry.expect.json'), 'utf8');
    shop.write('corpus/lost-entry.expect.json', pinned.replace('"violated"', '"holds"'));
    expect((await shop.cli('corpus verify --effort 0.01')).code).toBe(0);
    // One unreadable entry does not prevent checking the others.
    shop.write('corpus/half.expect.json', pinned.slice(0, 50));
    const some = await shop.cli('corpus verify --effort 0.01');
    expect(some.code).toBe(64);
    expect(some.stderr).toContain('half.expect.json: ');
    expect(some.stdout).toEqual(matchMessage('1 passed', '0 failed', '0 inconclusive'));
  });

  it('exits with code 4 if the corpus is empty', async () => {
    expect((await shop.cli(['corpus', 'verify', '--dir', 'nowhere'])).code).toBe(4);
  });
});
