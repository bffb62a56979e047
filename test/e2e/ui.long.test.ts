import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { get } from 'node:http';
import { join } from 'node:path';

import { afterAll, expect, test } from 'vitest';

import { Workshop } from './cli.ts';

const BIN = join(import.meta.dirname, '../../bin/splitbrain.js');
const workshop = new Workshop();
afterAll(() => workshop.remove());

test('ui serves only its page, only on loopback, until it is interrupted', async ({
  onTestFinished,
}) => {
  const child = spawn(process.execPath, [BIN, 'ui', '--port', '0', '--no-open'], {
    cwd: workshop.path(),
  });
  onTestFinished(() => void child.kill());
  const url = new URL(/http\S+/.exec(String(await once(child.stdout, 'data')))![0]);
  const request = async (path: string, headers = {}): Promise<number> =>
    (await once(get(new URL(path, url), { headers }), 'response'))[0].resume().statusCode;
  expect(url.hostname).toBe('127.0.0.1');
  expect([await request('/package.json'), await request('/', { host: 'example.com' })]).toEqual([
    404, 403,
  ]);
  expect(await (await fetch(url)).text()).toContain('<title>splitbrain playground');
  expect(workshop.spawned(['ui', '--port', url.port, '--no-open']).stderr).toContain('--port');
  child.kill('SIGINT');
  expect(await once(child, 'exit')).toEqual([0, null]);
});

test('ui --export names the files that it leaves out, and rejects options of the server', async () => {
  workshop.write('broken.yaml', 'protocol: raft\nduraton: 1s\n');
  workshop.write('own.yaml', 'protocol: mine\nprotocolFile: mine.js\n');
  const { code, stderr } = await workshop.cli([
    'ui',
    'broken.yaml',
    'own.yaml',
    '--export',
    'site',
  ]);
  expect([code, stderr]).toEqual([0, expect.stringMatching(/broken\.yaml:2.*own\.yaml/s)]);
  expect((await workshop.cli(['ui', '--export', 'site', '--port', '1'])).stderr).toContain(
    '--port',
  );
});

test('ui opens a seed and its recorded run with the same trace hash', async () => {
  const seed = ['default-faults', '--seed', '27', '--set', 'config.reads=leaderLocal'];
  const [, hash] = /trace (\w{8})/.exec((await workshop.cli(['run', ...seed])).stdout)!;
  for (const args of [seed, ['last-failed']])
    expect(await workshop.cli(['ui', ...args, '--export', 'site'])).toMatchObject({
      code: 0,
      stdout: expect.stringContaining(hash!),
      stderr: '',
    });
  expect((await workshop.cli(['ui', '--seed', '1', '--export', 'site'])).code).toBe(64);
});
