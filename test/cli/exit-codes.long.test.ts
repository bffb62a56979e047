import * as fs from 'node:fs';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { CheckError } from '../../src/checker/check-error.ts';
import { CommandError, exitFor } from '../../src/cli/io/exit-codes.ts';
import { exitForError } from '../../src/cli/io/exit-for-error.ts';
import { HistoryError } from '../../src/history/history-error.ts';
import { ScenarioError } from '../../src/util/yaml/scenario-error.ts';
import { AmbientAccessError } from '../../src/sim/guard/guard.ts';
import { matchMessage, STACK_FRAME } from '../message.ts';

vi.mock('node:fs', async (importOriginal) => {
  const real = await importOriginal<typeof fs>();
  return { ...real, writeSync: vi.fn() };
});

/** The output of the current test. */
let output = '';

beforeEach(() => {
  output = '';
  vi.mocked(fs.writeSync).mockImplementation((_fd: number, bytes: unknown) => {
    output += String(bytes);
    return (bytes as Uint8Array).byteLength;
  });
});

describe('exit codes', () => {
  it('rank failed above inconclusive, and inconclusive above passed', () => {
    expect(exitFor([])).toBe(0);
    expect(exitFor(['passed', 'passed'])).toBe(0);
    expect(exitFor(['passed', 'inconclusive'])).toBe(2);
    expect(exitFor(['inconclusive', 'failed', 'passed'])).toBe(1);
  });

  it.each([
    ['a usage error', new CommandError('no such thing'), 64, 'error: no such thing\n'],
    ['an empty selection', new CommandError('nothing', 4), 4, 'error: nothing\n'],
    [
      'an invalid scenario',
      new ScenarioError('s.yaml', [
        { line: 1, column: 2, path: 'a', message: 'is bad', fix: 'correct it' },
      ]),
      64,
      's.yaml:1:2: a: is bad\n    fix: correct it\n',
    ],
    [
      'an invalid history',
      new HistoryError({ file: 'h', line: 3, column: 1 }, 'it ends', 'more', 'Add it.'),
      64,
      'h:3:1: it ends; expected more. Add it.\n',
    ],
    [
      'a history that does not fit the model',
      new CheckError({ file: 'h' }, 'a dequeue', 'a read', 'Choose another model.'),
      64,
      'h: a dequeue; expected a read. Choose another model.\n',
    ],
  ])('are set for %s', (_, error, code, text) => {
    expect(exitForError(error)).toBe(code);
    expect(output).toBe(text);
  });

  it('are 3 for access to the host, with the frames of user code', () => {
    expect(exitForError(new AmbientAccessError('Date.now'))).toBe(3);
    expect(output).toEqual(matchMessage(/^! NON-DETERMINISTIC/, 'Date.now'));
    expect(output).not.toMatch(/\/src\/|node:/);
    expect(output).toMatch(/\n +at .*exit-codes\.long\.test\.ts:\d+/);
  });

  it('are 70 for an unexpected error, with a stack trace', () => {
    expect(exitForError(new RangeError('index 5 of 3'))).toBe(70);
    expect(output).toEqual(matchMessage('RangeError: index 5 of 3'));
    expect(output).toMatch(STACK_FRAME);
  });

  it('are 70 for a thrown value that is not an Error', () => {
    expect(exitForError('a string')).toBe(70);
    expect(output).toEqual(matchMessage('a string'));
  });

  it('do not change if stderr is closed', () => {
    vi.mocked(fs.writeSync).mockImplementation(() => {
      throw Object.assign(new Error('write EPIPE'), { code: 'EPIPE' });
    });
    expect(exitForError(new CommandError('unheard'))).toBe(64);
  });
});
