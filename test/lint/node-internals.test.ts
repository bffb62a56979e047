import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, onTestFinished, test } from 'vitest';

const SCRIPT = join(import.meta.dirname, '../../tools/lint/node-internals.mjs');
const SOURCE = `(process as any).binding('natives');
socket._handle.close();
Reflect.get(process, '_tickCallback');
library.require('internal/timers');
stream._write(); doors.binding('uv'); // process._exiting
`;

test('private parts of Node.js are reported outside src/services/node-internals only', () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-internals-'));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  for (const name of ['services/node-internals', 'sim/host', 'services/runtime']) {
    mkdirSync(join(folder, name), { recursive: true });
    writeFileSync(join(folder, name, 'file.ts'), SOURCE);
  }
  const { status, stderr } = spawnSync(process.execPath, [SCRIPT, '.'], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(stderr.match(/^\S+ \S+/gm)).toEqual([
    'services/runtime/file.ts:1: process.binding',
    'services/runtime/file.ts:2: _handle',
    'services/runtime/file.ts:3: _tickCallback',
    'services/runtime/file.ts:4: internal/timers',
  ]);
  expect(status).toBe(1);
});
