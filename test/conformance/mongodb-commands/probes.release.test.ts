import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { expect, onTestFinished, test } from 'vitest';

import { mongo } from '../clients.ts';
import { IS_RECORDING } from '../mode.ts';
import { findFreePorts } from '../free-ports.ts';
import { until } from '../replication/until.ts';
import { getRecordingPath, GROUPS, MAIN } from './probe-groups.ts';

test('the recordings are those of a real MongoDB', async () => {
  const [port] = await findFreePorts(1);
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-mongodb-'));
  const server = spawn(
    process.env['MONGOD'] ?? 'mongod',
    [
      `--dbpath=${folder}`,
      `--port=${port}`,
      '--bind_ip=127.0.0.1',
      '--nounixsocket',
      '--replSet=rs0',
      '--wiredTigerCacheSizeGB=0.25',
    ],
    { stdio: 'ignore' },
  );
  const closed = once(server, 'close');
  onTestFinished(async () => {
    server.kill('SIGKILL');
    await closed;
    rmSync(folder, { recursive: true });
  });
  const host = `127.0.0.1:${port}`;
  const client = await until('MongoDB listens', () =>
    mongo().MongoClient.connect(`mongodb://${host}/?directConnection=true`),
  );
  await client
    .db('admin')
    .command({ replSetInitiate: { _id: 'rs0', members: [{ _id: 0, host }] } });
  await client.close();
  for (const group of GROUPS) {
    const env = { PROBES: group, MONGODB_URL: `mongodb://${host}` };
    const { stdout } = await promisify(execFile)(process.execPath, [MAIN], { env });
    if (IS_RECORDING) writeFileSync(getRecordingPath(group), stdout);
    expect(stdout).toBe(readFileSync(getRecordingPath(group), 'utf8'));
  }
});
