import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import {
  listAllScenarios,
  loadScenario,
  selectScenarios,
} from '../../src/cli/inputs/find-scenarios.ts';
import { CommandError } from '../../src/cli/io/exit-codes.ts';
import { SCENARIOS } from '../e2e/scenario-texts.ts';
import { matchMessage } from '../message.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-find-')));

beforeAll(() => {
  mkdirSync(join(folder, 'scenarios', 'mine'), { recursive: true });
  writeFileSync(join(folder, 'scenarios', 'mine', 'one.yaml'), SCENARIOS.passes);
  writeFileSync(join(folder, 'scenarios', 'mine', 'two.yml'), SCENARIOS.fails);
  vi.spyOn(process, 'cwd').mockReturnValue(folder);
});
afterAll(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

const names = (...args: readonly string[]): string[] =>
  selectScenarios(args).map(({ qualifiedName }) => qualifiedName);

describe('selecting scenarios', () => {
  it('lists project and bundled scenarios in name order', () => {
    const all = listAllScenarios().map(({ qualifiedName }) => qualifiedName);
    expect(all).toContain('mine/one');
    expect(all).toContain('raft/default-faults');
    expect(all).toEqual([...all].sort((a, b) => (a < b ? -1 : 1)));
  });

  it('accepts a name with or without its family, and a pattern', () => {
    expect(names('one')).toEqual(['mine/one']);
    expect(names('mine/two')).toEqual(['mine/two']);
    expect(names('mine/*')).toEqual(['mine/one', 'mine/two']);
    expect(names('o*e')).toContain('mine/one');
  });

  it('returns each scenario once, even if several arguments match it', () => {
    expect(names('mine/*', 'one', 'mine/one')).toEqual(['mine/one', 'mine/two']);
  });

  it('accepts an unambiguous part of a name', () => {
    expect(names('planned')).toEqual(['redlock/redis-planned-restart']);
    expect(names('planned restart')).toEqual(['redlock/redis-planned-restart']);
    expect(names('mine/two', 'redlock/planned')).toHaveLength(2);
  });

  it('exits with code 4 for an ambiguous part, and lists the shortest match first', () => {
    const error = catchCommandError(() => names('herd'));
    expect(error.exitCode).toBe(4);
    expect(error.message.split('\n').slice(0, 2)).toEqual([
      matchMessage('"herd"'),
      '  zookeeper/zk-herd',
    ]);
    expect(catchCommandError(() => names('etcd')).message).toEqual(
      matchMessage(/\d+/, 'splitbrain list "etcd"'),
    );
  });

  it('does not treat a pattern as a regular expression', () => {
    expect(() => names('mine/.*')).toThrow(CommandError);
  });

  it('exits with code 4 for an unknown name, and suggests the closest one', () => {
    const error = catchCommandError(() => names('defualt-faults'));
    expect(error.exitCode).toBe(4);
    expect(error.message).toEqual(matchMessage('"defualt-faults"', '"default-faults"'));
    expect(catchCommandError(() => names('zzzzzzzzzzzz')).message).toContain('`splitbrain list`');
  });

  it('names an unreadable file and the reason', () => {
    const error = catchCommandError(() => loadScenario('nowhere.yaml'));
    expect(error.exitCode).toBe(64);
    expect(error.message).toEqual(matchMessage('nowhere.yaml'));
  });
});

function catchCommandError(action: () => unknown): CommandError {
  try {
    action();
  } catch (error) {
    if (error instanceof CommandError) return error;
    throw error;
  }
  throw new Error('expected a CommandError');
}
