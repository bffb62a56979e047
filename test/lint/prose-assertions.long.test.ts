import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

const SCRIPT = join(import.meta.dirname, '../../tools/lint/prose-assertions.mjs');

it('reports product sentences in tests, and snapshots without a test', () => {
  const root = mkdtempSync(join(tmpdir(), 'splitbrain-prose-'));
  onTestFinished(() => {
    rmSync(root, { recursive: true });
  });
  const files = {
    'src/a.ts': 'throw new Error(`the run has no node named ${name}`);',
    'test/a.test.ts': [
      "expect(run).toThrow('the run has no node named n9');",
      'expect(text).toMatch(/^the run has no node named \\w+/);',
      "const rows = [['n9', 'the run has no node named n9']];",
      "it('the run has no node named n9', () => {});",
      "expect(text).toBe('some text that this test supplied');",
      '// Not product wording: a fixture.',
      "expect(text).toBe('the run has no node named n9');",
    ].join('\n'),
    'test/__snapshots__/a.test.ts.snap': '',
    'test/__snapshots__/gone.test.ts.snap': '',
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  const { status, stderr } = spawnSync(process.execPath, [SCRIPT, root], { encoding: 'utf8' });
  expect(stderr.match(/\w+\.test\.ts(:\d+|\.snap)/g)).toEqual([
    'a.test.ts:1',
    'a.test.ts:2',
    'a.test.ts:3',
    'gone.test.ts.snap',
  ]);
  expect(status).toBe(1);
});
