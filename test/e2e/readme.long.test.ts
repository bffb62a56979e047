import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const root = new URL('../../', import.meta.url);

it('the output and code blocks of the docs are current', () => {
  const script = fileURLToPath(new URL('tools/docs/readme.mjs', root));
  expect(() =>
    execFileSync(process.execPath, [script, '--check'], { stdio: 'pipe' }),
  ).not.toThrow();
});

it('the shortest protocol test has fewer than 40 lines', () => {
  const example = readFileSync(new URL('test/examples/custom-protocol.test.ts', root), 'utf8');
  expect(example.trimEnd().split('\n').length).toBeLessThan(40);
});
