import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { matchMessage } from '../message.ts';
import { Workshop } from './cli.ts';

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop();
});
afterAll(() => {
  shop.remove();
});

describe('splitbrain likelihood', () => {
  const words = ['likelihood', 'showcase', '--points', '6', '--runs', '4'];

  it('reports the point from which a run always fails, reproducibly', async () => {
    const { code, stdout, stderr } = await shop.cli(words);
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toContain('linearizable');
    expect(stdout).toContain('%');
    expect(shop.spawned(words).stdout).toBe(stdout);
  });

  it('prints one object with --json, whose last point always fails', async () => {
    const { code, stdout } = await shop.cli([...words, '--json']);
    expect(code).toBe(0);
    const { scenario, property, points } = JSON.parse(stdout) as {
      readonly scenario: string;
      readonly property: string;
      readonly points: readonly { readonly event: number; failed: number; runs: number }[];
    };
    expect([scenario, property]).toEqual(['showcase', 'linearizable']);
    expect(points.at(-1)).toEqual({ event: 592, failed: 4, runs: 4 });
    expect(points.map(({ event }) => event)).toEqual(
      points.map(({ event }) => event).sort((a, b) => a - b),
    );
  });

  it('exits with 4 for a run without a violation', async () => {
    const { code, stderr } = await shop.cli(['likelihood', 'vote-once']);
    expect(stderr).toEqual(matchMessage());
    expect(code).toBe(4);
  });

  it('rejects zero points or runs', async () => {
    const { code, stderr } = await shop.cli(['likelihood', 'showcase', '--points', '0']);
    expect(stderr).toEqual(matchMessage('--points', '--runs', 1));
    expect(code).toBe(64);
  });
});

describe('splitbrain completion', () => {
  it('prints a bash script that completes commands', () => {
    const { code, stdout } = shop.shell(
      'eval "$($SPLITBRAIN completion bash)"; COMP_WORDS=(splitbrain likel); COMP_CWORD=1; _splitbrain; echo "${COMPREPLY[@]}"',
    );
    expect([code, stdout.trim()]).toEqual([0, 'likelihood']);
  });

  it('prints scripts for zsh and fish that name every command', async () => {
    const commands = ['run', 'replay', 'shrink', 'report', 'likelihood', 'completion'];
    for (const shell of ['zsh', 'fish']) {
      const { code, stdout } = await shop.cli(['completion', shell]);
      expect(code).toBe(0);
      for (const command of commands) expect(stdout).toContain(command);
    }
  });

  it('rejects an unknown shell and lists the supported ones', async () => {
    const { code, stderr } = await shop.cli(['completion', 'tcsh']);
    expect(stderr).toContain('bash, zsh, fish');
    expect(code).toBe(64);
  });
});
