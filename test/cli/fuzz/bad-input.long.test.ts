import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { BIN, Workshop } from '../../e2e/cli.ts';
import { matchMessage, STACK_FRAME } from '../../message.ts';

const RAFT = `
title: a test
protocol: raft
topology: { servers: 3, clients: 2 }
duration: 300ms
liveness: 3s
workload: { mix: { read: 1, write: 1 }, think: [1ms, 9ms] }
`;
const SILENT = RAFT.replace(/workload.*\n/, '').replace('clients: 2', 'clients: 0');

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop();
  shop.write('sound.yaml', `name: sound${RAFT}`);
  shop.write('silent.yaml', `name: silent${SILENT}faults: none\n`);
  shop.write('endless.yaml', `name: endless${RAFT}maxEvents: 40\n`);
  shop.write('needs.yaml', `name: needs${RAFT}require: { okDuringFaults: [read] }\n`);
});
afterAll(() => {
  shop.remove();
});

const fuzz = (file: string, ...args: readonly string[]) =>
  shop.cli(['fuzz', file, '-j', '0', '--seeds', '3', '--no-state', ...args]);

describe('an inconclusive campaign', () => {
  it('names the event limit, the seed and the fix if a protocol never goes idle', async () => {
    const { code, stdout } = await fuzz('endless.yaml');
    expect(code).toBe(2);
    expect(stdout).toEqual(matchMessage('3 of 3', 'endless seed 1', 'liveness'));
    const text = stdout.replaceAll(/\s+/g, ' ');
    expect(text).toEqual(matchMessage('maxEvents'));
    expect(text).toEqual(matchMessage('maxEvents'));
    expect(stdout.trimEnd()).toMatch(/0 passed, 0 failed, 3 inconclusive$/);
  });

  it('explains what to add if there are no client operations', async () => {
    const { code, stdout } = await fuzz('silent.yaml');
    expect(code).toBe(2);
    expect(stdout).toEqual(matchMessage(/silent\/\w+/));
    expect(stdout.trimEnd()).toMatch(/0 passed, 0 failed, 3 inconclusive$/);
    const run = await shop.cli(['run', 'silent.yaml', '--no-files']);
    expect(run.code).toBe(2);
    expect(run.stdout).toEqual(matchMessage('topology.clients'));
  });

  it('reports missing coverage if operations are required during faults but there are no faults', async () => {
    const { code, stdout } = await fuzz('needs.yaml');
    expect(code).toBe(2);
    expect(stdout.trimEnd()).toMatch(/0 passed, 0 failed, 3 inconclusive$/);
    expect(stdout).toEqual(matchMessage('needs/coverage'));
  });
});

describe('a full disk', () => {
  it('ends the event stream but not the campaign', async () => {
    const { code, stdout, stderr } = await fuzz('sound.yaml', '--jsonl', '/dev/full');
    expect(code).toBe(70);
    expect(stderr).toEqual(matchMessage('error:', '/dev/full', 'ENOSPC'));
    expect(stderr).not.toMatch(STACK_FRAME);
    expect(stdout.trimEnd()).toMatch(/3 passed, 0 failed, 0 inconclusive.*$/);
  });

  it('is reported for the JUnit file after the results are printed', async () => {
    const { code, stdout, stderr } = await fuzz('sound.yaml', '--junit', '/dev/full');
    expect(code).toBe(70);
    expect(stderr).toEqual(matchMessage('/dev/full', 'ENOSPC'));
    expect(stdout.trimEnd()).toMatch(/3 passed, 0 failed, 0 inconclusive.*$/);
  });

  it('stops the campaign if it affects the state file, which can be resumed later', async (context) => {
    const folder = shop.path('tiny');
    mkdirSync(folder);
    const mount = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=512k', 'tmpfs', folder]);
    if (mount.status !== 0) context.skip('needs the right to mount a small tmpfs');
    try {
      writeFileSync(`${folder}/filler`, Buffer.alloc(514_000));
      const args = [
        'fuzz',
        'sound.yaml',
        '-j',
        '0',
        '--seeds',
        '60',
        '--state',
        'tiny/state.jsonl',
      ];
      const full = await shop.cli(args);
      expect(full.code).toBe(70);
      expect(full.stdout).toMatch(/60 seeds.*ENOSPC/);
      expect(full.stdout.trimEnd()).toMatch(
        /\d+ passed, 0 failed, 0 inconclusive(, \d+ seeds? not run)?$/,
      );
      writeFileSync(`${folder}/filler`, '');
      const resumed = await shop.cli([...args, '--resume', '--json']);
      expect(resumed.code).toBe(0);
      expect(JSON.parse(resumed.stdout)).toMatchObject({ seeds: 60, passed: 60 });
    } finally {
      spawnSync('umount', [folder]);
    }
  });
});

describe('incompatible files', () => {
  it('a corpus entry of a newer version is reported with a fix', async () => {
    mkdirSync(shop.path('corpus'), { recursive: true });
    shop.write('corpus/old.yaml', `name: old${RAFT}`);
    shop.write('corpus/old.expect.json', '{"format": "splitbrain-corpus/4", "seed": "1"}');
    const { code, stderr } = await shop.cli(['corpus', 'verify']);
    expect(code).toBe(64);
    expect(stderr).toEqual(
      matchMessage('old.expect.json:', '"splitbrain-corpus/4"', 'splitbrain-corpus/3'),
    );
  });

  it('overlapping shards are not merged', async () => {
    const shard = async (name: string, seeds: string, index: string): Promise<string> => {
      const args = ['--seeds', seeds, '--shard', index, '--json'];
      return shop.write(
        name,
        (await shop.cli(['fuzz', 'sound.yaml', '-j', '0', '--no-state', ...args])).stdout,
      );
    };
    const files = [await shard('a.json', '1..6', '1/2'), await shard('b.json', '1..4', '2/2')];
    const { code, stderr } = await shop.cli(['merge', ...files]);
    expect(code).toBe(64);
    expect(stderr).toEqual(matchMessage('b.json', 'a.json', 'seed 3'));
  });
});

describe('an interrupted run command', () => {
  it("exits promptly with a summary and the signal's exit code", async () => {
    shop.write('long.yaml', `name: long${RAFT.replace('300ms', '20m')}maxEvents: 900000000\n`);
    const args = ['run', 'sound.yaml', 'long.yaml', '--no-files'];
    const child = spawn(process.execPath, [BIN, ...args], { cwd: shop.folder });
    let [stdout, stderr] = ['', ''];
    const first = new Promise<void>((resolve) => {
      child.stdout.on('data', (data: Buffer) => {
        stdout += data.toString();
        resolve();
      });
    });
    child.stderr.on('data', (data: Buffer) => (stderr += data.toString()));
    await first;
    child.kill('SIGINT');
    const code = await new Promise((resolve) => child.once('close', resolve));
    expect(code).toBe(130);
    expect(stderr).toEqual(matchMessage('1 of 2'));
    expect(stdout.trimEnd()).toMatch(/1 passed, 0 failed, 0 inconclusive.*$/);
  });
});
