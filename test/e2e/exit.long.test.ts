import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { buildSource } from '../../tools/build/bundle.mjs';
import { BIN, Workshop } from './cli.ts';
import { waitUntilBusy } from './wait-until-busy.ts';
import { matchMessage, STACK_FRAME } from '../message.ts';

const BUGGY = `
name: buggy
title: voters that do not compare logs
protocol: raft
bug: no-up-to-date-check
topology: { servers: 5, clients: 3 }
duration: 5s
liveness: none
workload: { mix: { read: 3, write: 2 }, keys: 1, think: [1ms, 8ms] }
nemesis: { profile: default, gap: [100ms, 200ms], for: [150ms, 300ms] }
`;

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop();
  shop.write('buggy.yaml', BUGGY);
  shop.write('calm.yaml', BUGGY.replace('bug: no-up-to-date-check\n', '').replace('5s', '500ms'));
});
afterAll(() => {
  shop.remove();
});

interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

function start(...args: readonly string[]): ChildProcessWithoutNullStreams {
  return spawn(process.execPath, [BIN, ...args], { cwd: shop.folder });
}

/** Sends the signal as soon as `sign` returns true, and waits for the process to exit. */
async function interrupt(
  child: ChildProcessWithoutNullStreams,
  sign: () => boolean,
  signal: NodeJS.Signals,
): Promise<Ended> {
  let [stdout, stderr] = ['', ''];
  child.stdout.on('data', (data: Buffer) => (stdout += data.toString()));
  child.stderr.on('data', (data: Buffer) => (stderr += data.toString()));
  const closed = new Promise<number | null>((resolve) => child.once('close', resolve));
  while (!sign() && child.exitCode === null)
    await new Promise((resolve) => setTimeout(resolve, 20));
  expect(child.exitCode).toBeNull();
  child.kill(signal);
  return { code: await closed, stdout, stderr };
}

describe('a signal', () => {
  it('interrupts fuzz during shrinking, and the summary is still printed', async () => {
    const child = start('fuzz', 'buggy.yaml', '--seeds', '1', '-j', '1', '--shrink-time', '1h');
    // The failing run is saved just before it is shrunk.
    const { code, stdout, stderr } = await interrupt(
      child,
      () => existsSync(shop.path('.splitbrain', 'runs')),
      'SIGINT',
    );
    expect(code).toBe(130);
    expect(stdout).toMatch(/ \d passed, [1-8] failed, 0 inconclusive$/m);
    expect(stderr).toEqual(matchMessage(/interrupted/i));
  });
});

describe('shrink without a violation', () => {
  it('exits immediately', async () => {
    const child = start('shrink', 'calm.yaml');
    let stderr = '';
    child.stderr.on('data', (data: Buffer) => (stderr += data.toString()));
    const code = await new Promise<number | null>((resolve) => child.once('close', resolve));
    expect(stderr).toEqual(matchMessage('seed 1'));
    expect(code).toBe(64);
  });
});

describe('Ctrl-C during a blocking computation', () => {
  it('stops check immediately, and keeps the verdicts of earlier files', async () => {
    // Repeated values and many unknown outcomes make this search very slow.
    const event = (process: number, type: string, f: string, value?: number): string =>
      `${JSON.stringify({ process, type, f, value })}\n`;
    let state = 7;
    const nextRandom = (): number => (state = (state * 16_807) % 2_147_483_647) % 3;
    const open = Array.from({ length: 40 }, (_, p) => event(p, 'invoke', 'enqueue', p % 3));
    const clients = [100, 101, 102, 103, 104];
    const rounds = Array.from({ length: 60 }, (_, round) => [
      ...clients.map((p) => event(p, 'invoke', 'enqueue', (round + p) % 3)),
      ...clients.map((p) => event(p, 'ok', 'enqueue', (round + p) % 3)),
      ...clients.map((p) => event(p, 'invoke', 'dequeue')),
      ...clients.map((p) => event(p, 'ok', 'dequeue', nextRandom())),
    ]);
    shop.write('hard.jsonl', [open, ...rounds].flat().join(''));
    const easy = ['write', 'read'].map((f) => event(0, 'invoke', f, 1) + event(0, 'ok', f, 1));
    shop.write('easy.jsonl', easy.join(''));
    const child = start('check', 'easy.jsonl', 'hard.jsonl', '--budget', '2000000000');
    let seen = '';
    child.stdout.on('data', (data: Buffer) => (seen += data.toString()));
    await expect.poll(() => seen, { timeout: 120_000 }).toContain('passed');
    await waitUntilBusy(child.pid!);
    const { code, stderr } = await interrupt(child, () => true, 'SIGINT');
    expect(code).toBe(130);
    expect(stderr).toEqual(matchMessage('1 of 2'));
  });

  it('aborts only that computation', async () => {
    const root = fileURLToPath(new URL('../..', import.meta.url));
    const signals = await buildSource(root, `${root}src/cli/io/signals.ts`);
    const script = `
      import { writeSync } from 'node:fs';
      import { catchSignals } from ${JSON.stringify(signals)};
      const signals = catchSignals();
      const value = signals.hold(() => 7);
      const broken = signals.hold(() => { writeSync(1, 'begun '); for (;;); });
      console.log(JSON.stringify([value, broken, signals.signal.aborted, signals.exitCode()]));
      signals.release();`;
    const child = spawn(process.execPath, ['--input-type=module', '-e', script]);
    let seen = '';
    child.stdout.on('data', (data: Buffer) => (seen += data.toString()));
    const { code, stdout } = await interrupt(child, () => seen.includes('begun'), 'SIGINT');
    expect(stdout).toBe('begun [{"value":7},null,true,130]\n');
    expect(code).toBe(0);
  });
});

describe('a run folder that cannot be written', () => {
  it('does not prevent any verdict', async () => {
    const closed = new Workshop();
    mkdirSync(closed.path('.splitbrain/runs'), { recursive: true });
    closed.write('.splitbrain/runs/showcase', 'a file where the folder should be');
    const { code, stdout, stderr } = await closed.cli(['run', 'showcase', 'leader-killed']);
    closed.remove();
    expect(stdout).toContain('2 passed, 0 failed, 0 inconclusive');
    expect(stderr).toEqual(matchMessage('.splitbrain'));
    expect(code).toBe(70);
  });
});

describe('a closed pipe', () => {
  it.each([
    ['run showcase --set properties={} -v', 1],
    ['export showcase -f jsonl', 0],
  ])('does not change the exit code of %s', (line, code) => {
    const ended = shop.shell(`$SPLITBRAIN ${line} | true; echo "\${PIPESTATUS[0]}"`);
    expect(ended.stdout).toBe(`${code}\n`);
    expect(ended.stderr).not.toMatch(STACK_FRAME);
  });
});

describe('two campaigns with one state file', () => {
  it('are rejected, unless the first process has died', async () => {
    const args = [
      'fuzz',
      'calm.yaml',
      '--seeds',
      '100000',
      '-j',
      '0',
      '--no-shrink',
      '--state',
      'one.jsonl',
    ];
    const child = start(...args);
    const lock = shop.path('one.jsonl.lock');
    while (!existsSync(lock)) await new Promise((resolve) => setTimeout(resolve, 20));
    const second = await shop.cli(args);
    expect(second.code).toBe(64);
    expect(second.stderr).toEqual(matchMessage('one.jsonl'));
    expect(second.stderr).toContain(String(child.pid));
    const gone = new Promise((resolve) => child.once('exit', resolve));
    child.kill('SIGKILL');
    await gone;
    expect(existsSync(lock)).toBe(true);
    const third = await shop.cli(
      'fuzz calm.yaml --seeds 1 -j 0 --no-shrink --state one.jsonl'.split(' '),
    );
    expect(third.code).toBe(0);
    expect(existsSync(lock)).toBe(false);
  });

  it('count duplicated seeds once on resume', async () => {
    const args = [
      'fuzz',
      'calm.yaml',
      '--seeds',
      '3',
      '-j',
      '0',
      '--no-shrink',
      '--state',
      'two.jsonl',
    ];
    const whole = (await shop.cli(args)).stdout;
    const file = shop.path('two.jsonl');
    const [header, ...lines] = readFileSync(file, 'utf8').trimEnd().split('\n');
    writeFileSync(file, `${[header, ...lines, ...lines].join('\n')}\n`);
    const { stdout } = await shop.cli([...args, '--resume']);
    const count = (text: string): string => text.trimEnd().split('\n').at(-1)!;
    expect(count(stdout)).toBe(count(whole));
  });
});
