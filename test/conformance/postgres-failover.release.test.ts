import { execFileSync, spawn } from 'node:child_process';
import { appendFileSync, chownSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { expect, onTestFinished, test } from 'vitest';

import { findPrograms } from '../../src/services/servers/postgres/steps/start.ts';
import { postgresUser } from './postgres-user.ts';
import { findFreePorts } from './free-ports.ts';
import { updateRecording } from './recordings.ts';
import { entry, FAILOVERS, nameRecording, runSimulated, STATEMENTS } from './postgres-failover.ts';

async function runReal(shutdownMode: string): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'postgres-failover-'));
  const user = postgresUser();
  if (user !== null) chownSync(folder, user.uid, user.gid);
  const run = (program: string, line: string): void => {
    const options = { ...user, cwd: folder, stdio: 'ignore' } as const;
    execFileSync(join(findPrograms(true), program), line.split(' '), options);
  };
  const running = new Set<string>();
  const stop = (data: string, mode: string): void => {
    run('pg_ctl', `stop -D ${data} -m ${mode}`);
    running.delete(data);
  };
  const start = (data: string, port: number): void => {
    const settings = `port=${port}\nlisten_addresses='127.0.0.1'\nunix_socket_directories=''\nfsync=off\n`;
    appendFileSync(join(folder, data, 'postgresql.conf'), settings);
    run('pg_ctl', `start -D ${data} -l ${data}.log`);
    running.add(data);
  };
  const startStandby = (data: string, port: number, primaryPort: number): void => {
    run('pg_basebackup', `-D ${data} -h 127.0.0.1 -p ${primaryPort} -U postgres -R -N -c fast`);
    start(data, port);
  };
  onTestFinished(() => {
    for (const data of running) stop(data, 'immediate');
    rmSync(folder, { recursive: true });
  });
  const [first, second] = (await findFreePorts(2)) as [number, number];
  run('initdb', '-D first -U postgres -A trust --no-sync --wal-segsize=1');
  start('first', first);
  startStandby('second', second, first);
  const [FIRST_URL, SECOND_URL] = [first, second].map(
    (port) => `postgres://postgres@127.0.0.1:${port}/postgres`,
  );
  const client = spawn(process.execPath, [entry], { env: { FIRST_URL, SECOND_URL, STATEMENTS } });
  onTestFinished(() => void client.kill());
  const lines: string[] = [];
  for await (const line of createInterface({ input: client.stdout })) {
    lines.push(line);
    if (line !== 'ready') continue;
    stop('first', shutdownMode);
    run('pg_ctl', 'promote -D second');
    startStandby('rebuilt', first, second);
  }
  return lines;
}

test.for(FAILOVERS)('a client sees %s as on real servers', async ([, mode, fault]) => {
  const real = await runReal(mode);
  expect(real.at(-1)).toBe('done');
  updateRecording(nameRecording(mode), [real]);
  expect(await runSimulated(fault)).toEqual(real);
});
