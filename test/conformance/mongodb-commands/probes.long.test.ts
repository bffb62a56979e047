import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { expect, onTestFinished, test } from 'vitest';

import { mongodb } from '../../../src/services/servers/mongodb/index.ts';
import { serviceWorld } from '../../services/runtime/service-world.ts';
import { mongo } from '../clients.ts';
import { IS_RECORDING, REAL_SERVER } from '../mode.ts';
import { findFreePorts } from '../free-ports.ts';
import { until } from '../replication/until.ts';
import { sample } from '../../support/sample.ts';

const GROUPS = [
  'cursors',
  'commands',
  'operators',
  'random-queries',
  'change-streams',
  'transactions',
  'values',
];
const MAIN = join(import.meta.dirname, 'probes/main.cjs');
const getRecordingPath = (group: string): string =>
  join(import.meta.dirname, 'recorded', `${group}.txt`);

test.each(GROUPS)('the %s probes differ from MongoDB only as listed', async (group) => {
  const { simulation, log } = serviceWorld({
    project: join(import.meta.dirname, 'probes'),
    readable: [join(import.meta.dirname, '../node_modules')],
    guard: false,
    servers: { db: mongodb() },
    services: { app: { entry: MAIN, env: { PROBES: group, MONGODB_URL: 'mongodb://db' } } },
  });
  await simulation.runAsync({ untilUs: 120_000_000 });
  const lines = log.map((line) => line.split(' ').slice(2).join(' '));
  const real = readFileSync(getRecordingPath(group), 'utf8').trimEnd().split('\n');
  expect(lines.at(-1), lines.slice(-12).join('\n')).toBe('done');
  const others = lines.filter((line, at) => line !== real[at]);
  const rejected = others.filter((line) => line.includes('rejected: '));
  const different = others.filter((line) => !rejected.includes(line));
  expect({ agreeing: lines.length - others.length - 1, rejected, different }).toMatchSnapshot();
});

test(
  'the recordings are those of a real MongoDB',
  { ...REAL_SERVER, timeout: 600_000 },
  async () => {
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
    for (const group of IS_RECORDING ? GROUPS : sample(GROUPS)) {
      const env = { PROBES: group, MONGODB_URL: `mongodb://${host}` };
      const { stdout } = await promisify(execFile)(process.execPath, [MAIN], { env });
      if (IS_RECORDING) writeFileSync(getRecordingPath(group), stdout);
      expect(stdout).toBe(readFileSync(getRecordingPath(group), 'utf8'));
    }
  },
);
