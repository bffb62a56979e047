import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { expect, test } from 'vitest';

import { MariaDb } from './mariadb.ts';
import { IS_RECORDING } from './mode.ts';
import { findFreePorts } from './free-ports.ts';
import { entry, GOLDEN, readGolden } from './mysql-races.ts';

test('a real server gives the recorded results', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-races-'));
  const [port] = (await findFreePorts(1)) as [number];
  const server = new MariaDb(folder, port);
  try {
    await server.create();
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [entry, IS_RECORDING ? '1500' : '30'],
      { env: { MYSQL_HOST: '127.0.0.1', MYSQL_PORT: String(port) } },
    );
    if (IS_RECORDING) writeFileSync(GOLDEN, stdout);
    // A real server may not show a race in a few rounds.
    const golden = readGolden();
    const toRecorded = (line: string): string =>
      golden.includes(line) ? line : line.replace(/: atomic$/, ': races');
    expect(stdout.trimEnd().split('\n').map(toRecorded)).toEqual(golden);
  } finally {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
});
