import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { describe, expect, test } from 'vitest';

import { ON_RECENT_NODE, skipUnless } from '../../../support/skip.ts';
import { runProject } from '../isolation/run-project.ts';

const PACKAGES = join(import.meta.dirname, '../../../packages/node_modules');
const programs = join(import.meta.dirname, 'programs');
const read = (name: string): string => readFileSync(join(programs, name), 'utf8');

async function runSimulated(name: string): Promise<string> {
  const { lines, crashes, messages, notes } = await runProject(
    { app: read(`${name}.cjs`) },
    { packages: PACKAGES, files: { 'show.cjs': read('show.cjs') } },
  );
  expect([...crashes, ...messages, ...notes]).toEqual([]);
  return lines.map((line) => `${line.slice('app '.length)}\n`).join('');
}

function runReal(name: string): string {
  const cwd = mkdtempSync(join(tmpdir(), 'splitbrain-sqlite-'));
  try {
    const args = ['--no-warnings', join(programs, `${name}.cjs`)];
    const env = { NODE_PATH: PACKAGES, TZ: 'UTC' };
    return execFileSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

describe.each([
  ['better-sqlite3', true, ''],
  ['sqlite3', existsSync(join(PACKAGES, 'sqlite3/build')), 'needs `npm rebuild sqlite3`'],
  ['libsql', true, ''],
])('%s', (name, hasRealDriver, skipReason) => {
  const recording = join(programs, `${name}.txt`);

  test('prints what the real driver printed', async () => {
    expect(await runSimulated(name)).toBe(readFileSync(recording, 'utf8'));
  });

  test('the recording matches the real driver', skipUnless(hasRealDriver, skipReason), async () => {
    await expect(runReal(name)).toMatchFileSnapshot(recording);
  });
});

test('node:sqlite prints the same as the real module', ON_RECENT_NODE, async () => {
  expect(await runSimulated('node-sqlite')).toBe(runReal('node-sqlite'));
});
