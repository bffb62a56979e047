import { execFile } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { expect, test } from 'vitest';

import { pg } from './clients.ts';
import { IS_RECORDING, RETRY_AFTER_STALL } from './mode.ts';
import { Postgres } from './postgres.ts';
import { findFreePorts } from './free-ports.ts';
import { entry, GOLDEN, readGolden, schema } from './postgres-sessions.ts';

test('a real server gives the recorded results', RETRY_AFTER_STALL, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-probes-'));
  chmodSync(folder, 0o755);
  const [port] = (await findFreePorts(1)) as [number];
  const server = new Postgres(folder, port);
  try {
    await server.create();
    const client = new (pg().Client)({ host: '127.0.0.1', port, user: 'postgres' });
    await client.connect();
    await client.query(schema);
    await client.end();
    const env = { PGHOST: '127.0.0.1', PGPORT: String(port) };
    const { stdout } = await promisify(execFile)(process.execPath, [entry], { env });
    if (IS_RECORDING) writeFileSync(GOLDEN, stdout);
    expect(stdout.trimEnd().split('\n')).toEqual(readGolden());
  } finally {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
});
