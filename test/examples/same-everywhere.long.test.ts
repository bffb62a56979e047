import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, it, onTestFinished } from 'vitest';

import { cliIn, unloadUserCode } from '../e2e/cli.ts';

it('a service that syncs its directory has the same trace hash in any checkout', async () => {
  const parent = mkdtempSync(join(tmpdir(), 'splitbrain-checkouts-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const seen = new Set<string>();
  for (const cwd of [join(parent, 'a/one'), join(parent, 'b/two')]) {
    mkdirSync(cwd, { recursive: true });
    writeFileSync(join(cwd, 'db.yaml'), 'name: db\nservices: { db: { entry: ./db.cjs } }\n');
    writeFileSync(
      join(cwd, 'db.cjs'),
      `const fs = require('fs');
      for (const path of ['.', '..']) fs.fsyncSync(fs.openSync(path, 'r'));
      setInterval(() => {}, 1e5);`,
    );
    await unloadUserCode();
    const { stdout } = await cliIn(cwd, ['run', 'db.yaml', '--json', '--no-files']);
    seen.add(JSON.parse(stdout).runs[0].hash);
  }
  expect(seen.size).toBe(1);
});
