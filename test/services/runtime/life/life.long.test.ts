import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, beforeAll, expect, test } from 'vitest';

import { ON_RECENT_NODE } from '../../../support/skip.ts';
import { runRealUntilEqual, runSimulated } from '../differential/run-program.ts';
import { endings } from './endings.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-life-')));
const programs = readdirSync(import.meta.dirname).filter((name) => /\.[cm]js$/.test(name));
const names = [...programs, ...Object.keys(endings)];
const fileOf = (name: string): string =>
  join(folder, /\.[cm]js$/.test(name) ? name : `${name}.cjs`);

beforeAll(() => {
  for (const name of programs)
    writeFileSync(fileOf(name), readFileSync(join(import.meta.dirname, name)));
  for (const [name, source] of Object.entries(endings)) writeFileSync(fileOf(name), source);
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/**
 * In a real process, short timers race with promise jobs and file I/O. A busy machine may need
 * several attempts to show the usual order.
 */
const MAX_ATTEMPTS = 20;

test.for(names)('behaves as in a real process: %s', async (name, { skip }) => {
  // In 26.1, promise jobs wait for the next timer after a `nextTick` callback has thrown.
  skip(
    ON_RECENT_NODE.skip && name.endsWith('an uncaughtException listener'),
    ON_RECENT_NODE.meta.skipReason,
  );
  const { result } = await runSimulated(fileOf(name), folder, false);
  expect(result).toEqual(await runRealUntilEqual(fileOf(name), result, MAX_ATTEMPTS));
});
