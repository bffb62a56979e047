import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import {
  addInputs,
  checkOutputs,
  forgetInputs,
  OutputLog,
  OWN_FILE,
  readTextFile,
  setNoFiles,
  writeCacheFile,
  writeOutput,
} from '../../../src/util/index.ts';

const KIND = { name: 'a note', start: /^note/, flag: '--note' };
const REFUSAL = expect.objectContaining({ name: 'OutputError', isRefusal: true });

let folder: string;
const at = (name: string): string => join(folder, name);
const read = (name: string): string => fs.readFileSync(at(name), 'utf8');
const write = (name: string, text = 'note 2'): number => writeOutput(at(name), KIND, text);

beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'splitbrain-output-'));
  fs.writeFileSync(at('earlier'), 'note 1');
  fs.writeFileSync(at('foreign'), 'mine');
  fs.writeFileSync(at('empty'), '', { mode: 0o600 });
});

afterEach(() => {
  forgetInputs();
  setNoFiles(false);
  fs.rmSync(folder, { recursive: true });
});

it.each(['earlier', 'empty', 'new/folder/file', 'x'.repeat(250)])('writes path %#', (name) => {
  write(name);
  expect(read(name)).toBe('note 2');
});

it.each(['foreign', '.', 'new/', 'foreign/file', 'x'.repeat(300)])('refuses path %#', (name) => {
  expect(() => write(name)).toThrow(REFUSAL);
  expect(read('foreign')).toBe('mine');
  expect(fs.readdirSync(folder).sort()).toEqual(['earlier', 'empty', 'foreign']);
});

it('refuses an input of its own kind, by any name', () => {
  fs.linkSync(at('earlier'), at('hard'));
  addInputs([at('earlier'), at('empty')]);
  for (const path of [at('earlier'), at('empty'), at('hard'), `${folder}/missing/../earlier`])
    expect(() => writeOutput(path, KIND, 'note 2'), path).toThrow(REFUSAL);
});

it.each([
  ['new', 'new'],
  ['new', 'new/file'],
  ['new/file', 'new'],
])('refuses the outputs %s and %s together', (...names) => {
  expect(() => checkOutputs(names.map((name) => ({ path: at(name), kind: KIND })))).toThrow(
    REFUSAL,
  );
});

it('keeps the earlier file if the content fails', () => {
  function* fail(): Generator<string> {
    yield 'note'.repeat(100_000);
    throw new RangeError('failed');
  }
  expect(() => writeOutput(at('earlier'), KIND, fail())).toThrow(RangeError);
  expect(read('earlier')).toBe('note 1');
  expect(fs.readdirSync(folder)).toHaveLength(3);
});

it('lets writers of one file overlap, and the last to finish wins', () => {
  function* overlap(): Generator<string> {
    yield 'note ';
    write('earlier');
    yield '3';
  }
  writeOutput(at('earlier'), KIND, overlap());
  expect(read('earlier')).toBe('note 3');
});

it('keeps its own files in memory with --no-files, and stores no cache', () => {
  setNoFiles(true);
  writeOutput(at('own/file'), OWN_FILE, 'text');
  writeCacheFile(at('own/cache'), () => Buffer.from('text'));
  expect([readTextFile(at('own/file')), fs.existsSync(at('own'))]).toEqual(['text', false]);
});

describe.skipIf(process.platform === 'win32')('on POSIX', () => {
  it('writes through symbolic links, and keeps the mode', () => {
    fs.symlinkSync('empty', at('link'));
    fs.symlinkSync('later/file', at('dangling'));
    write('link');
    write('dangling');
    expect([read('empty'), read('later/file')]).toEqual(['note 2', 'note 2']);
    expect(fs.statSync(at('empty')).mode & 0o777).toBe(0o600);
  });

  it('refuses a link to an input, and a circular link', () => {
    fs.symlinkSync('earlier', at('link'));
    fs.symlinkSync('loop', at('loop'));
    addInputs([at('earlier')]);
    for (const name of ['link', 'loop']) expect(() => write(name)).toThrow(REFUSAL);
  });

  it('lets outputs share a device', () => {
    const output = { path: '/dev/null', kind: KIND };
    expect(() => checkOutputs([output, { ...output }])).not.toThrow();
  });

  it('writes into a pipe', () => {
    execFileSync('mkfifo', [at('pipe')]);
    const reader = fs.openSync(at('pipe'), fs.constants.O_RDONLY | fs.constants.O_NONBLOCK);
    const log = new OutputLog(at('pipe'), KIND);
    log.replace('a');
    log.append('b');
    log.close();
    write('pipe', 'c');
    expect(fs.readFileSync(reader, 'utf8')).toBe('abc');
    fs.closeSync(reader);
  });
});
