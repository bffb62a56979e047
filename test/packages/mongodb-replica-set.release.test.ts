import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { expect, onTestFinished, test } from 'vitest';

import { mongo } from '../conformance/clients.ts';
import { findFreePorts } from '../conformance/free-ports.ts';
import { until } from '../conformance/replication/until.ts';
import { FAILOVER_LINES, FAILOVER_PROGRAM, MEMBERS } from './mongodb-failover.ts';

test(
  'a client works through a step-down and a crash of a real primary',
  { timeout: 180_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'mongodb-set-'));
    const ports = await findFreePorts(MEMBERS.length);
    const hosts = ports.map((port) => `127.0.0.1:${port}`);
    const servers = ports.map((port) => {
      const data = join(folder, String(port));
      mkdirSync(data);
      const options =
        '--bind_ip=127.0.0.1 --nounixsocket --replSet=rs0 --oplogSize=50 --wiredTigerCacheSizeGB=0.25';
      return spawn(
        process.env['MONGOD'] ?? 'mongod',
        [`--dbpath=${data}`, `--port=${port}`, ...options.split(' ')],
        { stdio: 'ignore' },
      );
    });
    onTestFinished(() => {
      for (const server of servers) server.kill('SIGKILL');
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    });
    const first = await mongo().MongoClient.connect(
      `mongodb://${hosts[0]!}/?directConnection=true`,
    );
    const settings = { electionTimeoutMillis: 5_000, heartbeatIntervalMillis: 500 };
    const members = hosts.map((host, _id) => ({ _id, host }));
    await until('the set is initiated', () =>
      first.db('admin').command({ replSetInitiate: { _id: 'rs0', settings, members } }),
    );
    await until('a primary is elected', () => first.db('admin').command({ replSetStepUp: 1 }));
    await first.close();
    const client = spawn(process.execPath, [FAILOVER_PROGRAM], {
      env: { HOSTS: hosts.join() },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    onTestFinished(() => {
      client.kill('SIGKILL');
    });
    const lines: string[] = [];
    for await (const line of createInterface(client.stdout))
      if (line.startsWith('kill '))
        servers[hosts.indexOf(line.slice('kill '.length))]!.kill('SIGKILL');
      else lines.push(line);
    expect(lines).toEqual(FAILOVER_LINES);
  },
);
