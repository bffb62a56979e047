import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, it, onTestFinished } from 'vitest';

import { writeAtomically } from '../../../src/search/campaign/atomic-write.ts';
import { writeChunks } from '../../../src/cli/io/file-output.ts';

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-atomic-'));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  return folder;
}

it('writers of one file can overlap, and the last to finish wins', () => {
  const folder = temporaryFolder();
  const file = join(folder, 'schedule.json');
  function* interrupted(): Generator<string> {
    yield 'first ';
    writeAtomically(file, 'second writer');
    writeChunks(file, ['third writer']);
    yield 'writer';
  }
  writeChunks(file, interrupted());
  expect(readFileSync(file, 'utf8')).toBe('first writer');
  expect(readdirSync(folder)).toEqual(['schedule.json']);
});

it('a failed write leaves no temporary file', () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'taken'));
  expect(() => {
    writeAtomically(join(folder, 'taken'), 'text');
  }).toThrow(/EISDIR|EPERM/);
  expect(readdirSync(folder)).toEqual(['taken']);
});
