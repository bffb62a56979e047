import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { matchMessage } from '../message.ts';

const LIBRARY = fileURLToPath(new URL('../../dist/commonjs/index.js', import.meta.url));
let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-required-'));
  writeFileSync(join(folder, 'late.mjs'), 'export const late = true;');
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** Runs a CommonJS program whose node executes `action` on start, and returns the error stack. */
function runAction(action: string): string {
  const program = join(folder, 'program.cjs');
  writeFileSync(
    program,
    `const { simulateAsync } = require(${JSON.stringify(LIBRARY)});
const { readFileSync } = require('fs');
const onStart = async () => { ${action} };
simulateAsync({ seed: '1', duration: '9us', nodes: { n: () => ({ onStart }) } }).then(
  () => console.log('nothing'),
  (error) => console.log(error.stack),
);`,
  );
  return execFileSync(process.execPath, [program], { encoding: 'utf8' });
}

it('rejects a host function that was destructured after the library loaded', () => {
  const stack = runAction('readFileSync(__filename);');
  expect(stack).toEqual(matchMessage('fs.readFileSync'));
  expect(stack).toContain('program.cjs:3');
});

it('rejects import() of a module that is not loaded yet', () => {
  expect(runAction("await import('./late.mjs');")).toEqual(matchMessage('import()'));
  expect(runAction("await import('node:util');")).toBe('nothing\n');
});
