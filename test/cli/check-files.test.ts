import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

import { checkFiles, separateFiles } from '../../src/cli/commands/check.ts';
import { captureOutput, type Captured } from '../../src/cli/io/output.ts';
import { matchMessage } from '../message.ts';

let folder = '';
const path = (name: string): string => join(folder, name);

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'check-files-'));
  const ids = (...values: readonly number[]): string =>
    values
      .flatMap((value, process) => [
        JSON.stringify({ process, type: 'invoke', f: 'generate' }),
        JSON.stringify({ process, type: 'ok', f: 'generate', value }),
      ])
      .join('\n');
  writeFileSync(path('good.jsonl'), ids(1, 2));
  writeFileSync(path('bad.jsonl'), ids(1, 1));
  writeFileSync(path('broken.jsonl'), 'no history at all');
});

afterAll(() => {
  rmSync(folder, { recursive: true });
});

function check(files: readonly string[], consistency?: readonly string[]): Promise<Captured> {
  return captureOutput(() =>
    checkFiles(files.map(path), {
      format: 'auto',
      order: 'line',
      ...(consistency === undefined ? {} : { consistency }),
    }),
  );
}

it('checks the other files if one is unreadable', async () => {
  const files = ['bad.jsonl', 'broken.jsonl', 'missing.jsonl', 'good.jsonl'];
  const { code, stdout, stderr } = await check(files);
  expect(code).toBe(64);
  expect(stdout).toContain('bad.jsonl: unique-ids: violated');
  expect(stdout).toContain('good.jsonl: unique-ids: passed');
  expect(stdout).toEqual(matchMessage('1 passed', '1 failed', '0 inconclusive', 2));
  expect(stderr).toContain('broken.jsonl:1');
  expect(stderr).toEqual(matchMessage('missing.jsonl:'));
});

it("checks a workload's own invariants with --consistency all", async () => {
  expect((await check(['bad.jsonl'], ['all'])).code).toBe(1);
});

it('is inconclusive if the consistency level does not apply to the history', async () => {
  expect((await check(['good.jsonl'], ['linearizable'])).code).toBe(2);
});

it('treats a file name after -c as a history file', () => {
  const options = {
    format: 'auto',
    order: 'line',
    consistency: ['causal', path('good.jsonl')],
  } as const;
  expect(separateFiles([], options)).toMatchObject({
    files: [path('good.jsonl')],
    options: { consistency: ['causal'] },
  });
  expect(() => separateFiles([], { ...options, consistency: ['causal'] })).toThrow(matchMessage());
});
