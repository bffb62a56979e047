import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';

import { runInProcess } from '../../src/cli/main.ts';
import { createProgram } from '../../src/cli/program.ts';

const createCli = (): Command => createProgram(() => undefined);

/** Returns the first word of each row of the command list. */
async function listCommands(args: string[]): Promise<string[]> {
  const { stdout } = await runInProcess(args);
  expect(stdout).not.toContain('Commands:');
  const groups = stdout.slice(stdout.indexOf('Getting started:'), stdout.indexOf('Examples:'));
  const rows = groups.split('\n').filter((line) => line.startsWith(' '));
  return rows.map((row) => row.trim().split(' ')[0]!);
}

describe('help', () => {
  it('--help lists the everyday commands, and refers to help --all', async () => {
    const listed = await listCommands(['--help']);
    expect(listed.slice(0, 5)).toEqual(['init', 'run', 'fuzz', 'replay', 'report']);
    expect(listed).not.toContain('bench');
    expect(await listCommands(['help'])).toEqual(listed);
    expect((await runInProcess(['--help'])).stdout).toContain('--all');
  });

  it('--all lists every command on one line under a heading', async () => {
    const names = createCli().commands.map((command) => command.name());
    expect(await listCommands(['help', '--all'])).toEqual(names);
  });

  it.each(['run', 'bench', 'mutants', 'corpus add'])('help %s equals its --help', async (line) => {
    const names = line.split(' ');
    expect(await runInProcess(['help', ...names])).toEqual(
      await runInProcess([...names, '--help']),
    );
  });

  it.each(['help rnu', 'help run --all'])('rejects %s', async (line) => {
    expect(await runInProcess(line.split(' '))).toMatchObject({ code: 64, stdout: '' });
  });

  it('suggests and completes a command that --help omits', async () => {
    expect((await runInProcess(['selfchek'])).stderr).toContain('selfcheck');
    expect((await runInProcess(['completion', 'fish'])).stdout).toContain('selfcheck');
  });

  it.each([
    ['zoo raft', 'zoo'],
    ['corpus run', 'run'],
    ['show showcase --story', '--story'],
    ['sweep showcase --over duration=1s,2s --metric a --figure b', '--figure'],
  ])('rejects %s and names the unknown word', async (line, word) => {
    const { code, stderr } = await runInProcess(line.split(' '));
    expect([code, stderr]).toEqual([64, expect.stringContaining(`'${word}'`)]);
  });
});
