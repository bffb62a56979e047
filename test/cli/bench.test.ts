import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, onTestFinished, test } from 'vitest';

import { bench } from '../../src/cli/commands/bench.ts';

test('--histories is rejected by a benchmark that would ignore it', async () => {
  await expect(bench('raft', { histories: '.' })).rejects.toThrow(/^--histories .*bench checker/);
});

test('--histories is rejected if the folder is missing or has no logs', async () => {
  const empty = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'));
  onTestFinished(() => rmSync(empty, { recursive: true }));
  for (const histories of [empty, join(empty, 'missing'), import.meta.filename])
    await expect(bench('checker', { histories })).rejects.toThrow(`--histories: ${histories} `);
});
