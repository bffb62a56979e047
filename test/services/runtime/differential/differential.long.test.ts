// Each program must print the same lines under this Node.js and as a service. To cover a behaviour,
// add a file to programs/ that uses only loopback and its own folder, and prints no times or port
// numbers.

import { cpSync, mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, beforeAll, expect, test } from 'vitest';

import { ON_RECENT_NODE } from '../../../support/skip.ts';
import { runRealUntilEqual, runSimulated } from './run-program.ts';

const MAX_REAL_RUNS = 5;
/** These cover behaviour that has changed since the oldest supported release. */
const RECENT =
  /^(?:ambient-sources|child-programs|crypto-options|locks|threads|file-arguments|http-timeouts|network-limits|sqlite|tls)\./;

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-differential-')));
const programs = readdirSync(join(import.meta.dirname, 'programs'));

beforeAll(() => {
  for (const name of ['programs', 'support'])
    cpSync(join(import.meta.dirname, name), join(folder, name), { recursive: true });
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function compare(name: string): Promise<void> {
  const file = join(folder, 'programs', name);
  const { result, unsupported, errors } = await runSimulated(file, folder, true);
  expect(unsupported).toEqual([]);
  expect(errors).toEqual([]);
  expect(result).toEqual(await runRealUntilEqual(file, result, MAX_REAL_RUNS));
  expect(result.code).toBe(0);
  expect(result.lines).not.toEqual([]);
}

for (const name of programs)
  test(`a service behaves as in Node.js: ${name}`, RECENT.test(name) ? ON_RECENT_NODE : {}, () =>
    compare(name),
  );
