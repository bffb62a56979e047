import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';

import { CompiledScripts } from '../../src/start/compiled-scripts.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-compiled-'));
  vi.stubEnv('NODE_DISABLE_COMPILE_CACHE', '');
  say('one');
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

function say(word: string) {
  writeFileSync(join(folder, 'part.js'), `(function () { return '${word}'; })`);
}

/** What one process does. */
function start(use = 'run', kept = join(folder, 'compiled'), name = 'file:///part.js') {
  const scripts = new CompiledScripts(kept, use);
  const said = (scripts.evaluate(join(folder, 'part.js'), name) as () => string)();
  scripts.write();
  return said;
}

function keptFile() {
  const [compiler] = readdirSync(join(folder, 'compiled'));
  return join(folder, 'compiled', compiler!, 'part.js.v8');
}

function uses() {
  const [label] = readFileSync(keptFile(), 'latin1').split('\n');
  return (JSON.parse(label!) as { uses: string[] }).uses;
}

it('keeps what was compiled, and adds to it once for each use', () => {
  expect(['run', 'fuzz', 'run', 'fuzz'].map((use) => start(use))).toEqual(Array(4).fill('one'));
  expect(uses()).toEqual(['run', 'fuzz']);
});

it('runs a script as it is now, also when its length is the same', () => {
  start('fuzz');
  say('two');
  expect(start()).toBe('two');
  expect(uses()).toEqual(['run']);
});

it('compiles anew when the package has moved: stacks tell where it is now', () => {
  start('fuzz');
  start('run', undefined, 'file:///moved/part.js');
  expect(uses()).toEqual(['run']);
});

it.each([
  ['cut off', (bytes: Buffer) => bytes.subarray(0, -8)],
  ['empty', () => Buffer.alloc(0)],
  ['zeros at its end', (bytes: Buffer) => bytes.fill(0, bytes.length - 200)],
  ['another word', (bytes: Buffer) => Buffer.from(bytes).fill('two', ...wordIn(bytes))],
])('compiles anew when what was kept is damaged: %s', (_, damage) => {
  start('fuzz');
  writeFileSync(keptFile(), damage(readFileSync(keptFile())));
  expect(start()).toBe('one');
  expect(uses()).toEqual(['run']);
});

function wordIn(bytes: Buffer) {
  const at = bytes.lastIndexOf('one');
  expect(at).toBeGreaterThan(0);
  return [at, at + 3] as const;
}

it('does without where it cannot write', () => {
  expect(start('run', join(folder, 'part.js', 'compiled'))).toBe('one');
});

it('keeps nothing when Node is told not to', () => {
  vi.stubEnv('NODE_DISABLE_COMPILE_CACHE', '1');
  expect(start()).toBe('one');
  expect(readdirSync(folder)).toEqual(['part.js']);
});
