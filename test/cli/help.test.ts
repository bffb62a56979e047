import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';

import { runInProcess } from '../../src/cli/main.ts';
import { createProgram } from '../../src/cli/program.ts';

const createCli = (): Command => createProgram(() => undefined);

/** Parses a command line without running the command. Returns the command that it selected. */
async function parse(line: string): Promise<Command> {
  const program = createCli();
  let selected = program;
  for (const command of program.commands)
    command.action(() => {
      selected = command;
    });
  await program.parseAsync(line.split(' '), { from: 'user' });
  return selected;
}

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

  it.each(['run', 'bench', 'zoo', 'corpus add'])('help %s equals its --help', async (line) => {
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
    ['mutants raft --docs page.md', '--docs', { docs: 'page.md' }],
    ['bench checker --histories logs', '--histories', { histories: 'logs' }],
  ])('%s is accepted but hidden', async (line, flag, options) => {
    const command = await parse(line);
    expect(command.opts()).toMatchObject(options);
    expect(command.helpInformation()).not.toContain(flag);
  });
});

describe('old spellings', () => {
  it.each([
    ['zoo', 'zoo raft --budget 5', 'mutants raft --budget 5', { budget: 5 }],
    ['--story', 'show showcase --story', 'show showcase --timeline', { timeline: true }],
    ['--figures', 'fuzz showcase --figures', 'fuzz showcase --metrics', { metrics: true }],
    ['--figures', 'list --figures', 'list --metrics', { metrics: true }],
    [
      '--figure',
      'sweep showcase --over duration=1s,2s --figure a b',
      'sweep showcase --over duration=1s,2s --metric a b',
      { metric: ['a', 'b'] },
    ],
    [
      '--twin-without',
      'export showcase -f shiviz --twin-without a b',
      'export showcase -f shiviz --compare-without a b',
      { compareWithout: ['a', 'b'] },
    ],
    ['--cuts', 'likelihood showcase --cuts 7', 'likelihood showcase --points 7', { points: 7 }],
  ])('%s is accepted but hidden from help: %s', async (spelling, oldLine, newLine, options) => {
    const [old, current] = [await parse(oldLine), await parse(newLine)];
    expect(old.name()).toBe(current.name());
    expect(current.opts()).toMatchObject(options);
    expect(old.opts()).toEqual(current.opts());
    expect(current.helpInformation()).not.toContain(spelling);
  });

  it('are rejected in the same flag combinations as the current ones', async () => {
    await expect(parse('show showcase --story --why violation')).rejects.toThrow('--timeline');
  });
});
