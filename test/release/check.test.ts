import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { checkAuditReports } from '../../tools/release/audit.mjs';
import { hashSource, runSteps, summarize } from '../../tools/release/progress.mjs';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-release-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

it('resumes with the steps that have not passed, and succeeds only when all have run', async () => {
  const calls: string[] = [];
  const steps = ['a', 'b', 'c'].map((name) => ({
    name,
    run() {
      if (calls.push(name) === 2) throw new Error('broken');
    },
  }));
  const run = async (names: string) =>
    summarize(await runSteps(steps, folder, (name) => names.includes(name), String)).exitCode;
  expect([await run('ab'), await run('ab'), await run('abc')]).toEqual([1, 2, 0]);
  expect(calls).toEqual(['a', 'b', 'b', 'c']);
});

it('reuses no result after a change to a tracked or an untracked file', () => {
  const git = (line: string) =>
    execFileSync('git', line.split(' '), { cwd: folder, stdio: 'ignore' });
  writeFileSync(join(folder, 'tracked'), '0');
  for (const line of [
    'init',
    'add .',
    '-c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -m a',
  ])
    git(line);
  const hashes = ['tracked', 'tracked', 'new', 'new'].map((file, index) => {
    writeFileSync(join(folder, file), String(index));
    return hashSource(folder);
  });
  expect(new Set([...hashes, hashSource(folder)]).size).toBe(4);
});

it('fails for an advisory of a bundled package, and never passes without a report', () => {
  const report = { vulnerabilities: { eslint: {} } };
  expect(checkAuditReports([report], ['yaml']).status).toBeUndefined();
  expect(() => checkAuditReports([report], ['eslint'])).toThrow('eslint');
  expect(checkAuditReports([{ statusCode: 405 }], ['yaml']).status).toBe('skipped');
  expect(() => checkAuditReports([{ statusCode: 503 }], ['yaml'])).toThrow('network');
});
