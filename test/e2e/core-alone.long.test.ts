// Runs commands in a copy of the package that lacks every file with code for services.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');
/** The bundler writes this comment before each module. */
const MODULE_START = /^\/\/ src\/(\S+\.ts)$/gm;
const NOT_FOUND = 'Cannot find module';

let folder: string;

function isNeeded(path: string): boolean {
  if (!path.endsWith('.js')) return basename(path) !== 'commonjs';
  const modules = [...readFileSync(path, 'utf8').matchAll(MODULE_START)];
  return !modules.some(([, file]) => file.startsWith('services/'));
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-core-'));
  for (const name of ['package.json', 'bin', 'claims', 'dist', 'scenarios'])
    cpSync(join(ROOT, name), join(folder, 'package', name), { recursive: true, filter: isNeeded });
});

afterAll(() => rmSync(folder, { recursive: true }));

function run(...args: string[]): { status: number | null; output: string } {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['package/bin/splitbrain.js', ...args],
    { cwd: folder, encoding: 'utf8' },
  );
  return { status, output: stdout + stderr };
}

it.each([
  [['run', 'kleppmann-gc-pause', '--json'], 0],
  [['list'], 0],
  [['check', join(ROOT, 'test/histories/etcd-ok.jsonl')], 0],
])('%j needs no code for services', (args, expected) => {
  const { status, output } = run(...args);
  expect(output).not.toContain(NOT_FOUND);
  expect(status, output).toBe(expected);
});

it('cannot run a service, so the copy does lack that code', () => {
  expect(run('run', join(ROOT, 'examples/orders.yaml')).output).toContain(NOT_FOUND);
});
