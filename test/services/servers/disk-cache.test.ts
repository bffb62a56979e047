import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';

import { CacheEntry } from '../../../src/services/servers/disk-cache.ts';
import { createDataDirectory } from '../../../src/services/servers/steps/cached-directory.ts';
import { CallRecorder } from '../../../src/services/servers/steps/call-recorder.ts';
import { skipUnless } from '../../support/skip.ts';

const home = process.cwd();
let root = '';
let folder = '';

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-cache-')));
  folder = join(root, 'node_modules/.cache/splitbrain');
  mkdirSync(join(root, 'node_modules'));
  process.chdir(root);
});
afterEach(() => {
  process.chdir(home);
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

const findOnlyFile = (): string => {
  expect(readdirSync(folder)).toHaveLength(1);
  return join(folder, readdirSync(folder)[0]!);
};

describe('a cache entry', () => {
  test('is found by its key, which is not stored, in a private file', () => {
    const value = new Map([['a', [Buffer.from('one'), Uint8Array.of(1, 2)]]]);
    new CacheEntry('test', ['the key']).write(value);
    const read = new CacheEntry<typeof value>('test', ['the key']).read()!;
    expect(read).toStrictEqual(value);
    expect(read.get('a')!.map(({ buffer }) => buffer.byteLength)).toEqual([3, 2]);
    expect(new CacheEntry('test', ['another key']).read()).toBeNull();
    expect(findOnlyFile()).toMatch(/\/test-[\da-f]+\.gz$/);
    expect(statSync(findOnlyFile()).mode & 0o777).toBe(0o600);
  });

  test('is missing if it is truncated or any of its data has changed', () => {
    const entry = new CacheEntry('test', 1);
    entry.write('a value');
    const whole = readFileSync(findOnlyFile());
    const read = (bytes: Uint8Array): unknown => {
      writeFileSync(findOnlyFile(), bytes);
      return entry.read();
    };
    for (const at of whole.keys()) {
      expect(read(whole.subarray(0, at))).toBeNull();
      expect([null, 'a value']).toContain(read(whole.with(at, whole[at]! ^ 1)));
    }
  });

  test('is not written if the directory cannot be created', () => {
    writeFileSync(join(root, 'node_modules/.cache'), '');
    new CacheEntry('test', 1).write('a value');
    expect(new CacheEntry('test', 1).read()).toBeNull();
  });

  test(
    'is in .splitbrain if node_modules is read-only',
    skipUnless(process.getuid?.() !== 0, 'root can write to any directory'),
    () => {
      chmodSync(join(root, 'node_modules'), 0o555);
      new CacheEntry('test', 1).write('a value');
      expect(new CacheEntry('test', 1).read()).toBe('a value');
      expect(readdirSync(join(root, '.splitbrain/cache'))).toHaveLength(1);
    },
  );

  test('evicts the oldest entries and interrupted writes, but no other files', () => {
    mkdirSync(folder, { recursive: true });
    const hash = 'a'.repeat(32);
    const names = ['compiled.json', '.splitbrain-1a.part', `b-${hash}.gz`, `c-${hash}.gz`];
    for (const [age, name] of names.entries()) {
      writeFileSync(join(folder, name), '');
      truncateSync(join(folder, name), 150_000_000);
      utimesSync(join(folder, name), age + 1, age + 1);
    }
    new CacheEntry('test', 1).write('a value');
    expect(names.filter((name) => readdirSync(folder).includes(name))).toEqual([
      names[0],
      names[3],
    ]);
    expect(new CacheEntry('test', 1).read()).toBe('a value');
  });
});

test('a data directory is created again only if its programs, settings or variables change', () => {
  const program = join(root, 'initdb');
  writeFileSync(program, '1');
  let count = 0;
  const isCreated = (settings: string): boolean => {
    const data = join(root, `data${(count += 1)}`);
    const create = vi.fn(() => {
      for (const name of ['a', 'b', 'empty']) mkdirSync(join(data, name), { recursive: true });
      for (const name of ['a', 'b']) writeFileSync(join(data, name, 'file'), name);
    });
    createDataDirectory(data, { kind: 'test', programs: [program], settings, owner: {} }, create);
    expect(readdirSync(join(data, 'empty'))).toEqual([]);
    for (const name of ['a', 'b'])
      expect(readFileSync(join(data, name, 'file'), 'utf8')).toBe(name);
    return create.mock.calls.length > 0;
  };
  expect([isCreated('one'), isCreated('one'), isCreated('two')]).toEqual([true, false, true]);
  writeFileSync(program, '22');
  expect([isCreated('one'), isCreated('one')]).toEqual([true, false]);
  vi.stubEnv('PGTZ', 'Asia/Tokyo');
  expect(isCreated('one')).toBe(true);
});

test('recorded calls are repeated only while the responses are the same', () => {
  let response: object = { bytes: Uint8Array.of(1), tookUs: 0 };
  const thread = { call: vi.fn(() => response) };
  const recorder = new CallRecorder(thread);
  const calls = [];
  recorder.recordTo(calls);
  for (const call of ['begin', 'run']) recorder.call({ call });
  recorder.recordTo(null);
  recorder.call({ call: 'later' });
  thread.call.mockClear();
  expect(recorder.repeat(calls)).toBe(true);
  expect(thread.call.mock.calls).toEqual([[{ call: 'begin' }], [{ call: 'run' }]]);
  response = { bytes: Uint8Array.of(2), tookUs: 0 };
  expect(recorder.repeat(calls)).toBe(false);
  response = { bytes: Uint8Array.of(1), tookUs: 1 };
  expect(recorder.repeat(calls)).toBe(false);
});
