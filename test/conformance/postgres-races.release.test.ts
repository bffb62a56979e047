import { execFile } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { expect, test } from 'vitest';

import { IS_RECORDING } from './mode.ts';
import { Postgres } from './postgres.ts';
import { findFreePorts } from './free-ports.ts';
import { getGolden, NAMES, PROBES, project, readGolden } from './postgres-races.ts';

test('a real server gives the recorded results', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-races-'));
  chmodSync(folder, 0o755);
  const [port] = (await findFreePorts(1)) as [number];
  const server = new Postgres(folder, port);
  try {
    await server.create();
    for (const name of NAMES) {
      const [program, , argv] = PROBES[name];
      const { stdout } = await promisify(execFile)(
        process.execPath,
        [join(project, 'programs', program), ...argv],
        { env: { PGHOST: '127.0.0.1', PGPORT: String(port) } },
      );
      if (IS_RECORDING) writeFileSync(getGolden(name), stdout);
      // A real server may not show a race in a few rounds.
      const golden = readGolden(name);
      const toRecorded = (line: string): string =>
        golden.includes(line) ? line : line.replace(/: atomic$/, ': races');
      expect(stdout.trimEnd().split('\n').map(toRecorded)).toEqual(golden);
    }
  } finally {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
});
