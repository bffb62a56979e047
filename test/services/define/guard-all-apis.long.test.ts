import * as childProcess from 'node:child_process';
import { spawn } from 'node:child_process';
import cluster from 'node:cluster';
import * as nodeCrypto from 'node:crypto';
import { pbkdf2, randomBytes, randomUUID } from 'node:crypto';
import { createSocket, type Socket as Datagrams } from 'node:dgram';
import * as dns from 'node:dns';
import { lookup } from 'node:dns';
import * as dnsPromises from 'node:dns/promises';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { readFileSync } from 'node:fs';
import { open, readFile, type FileHandle } from 'node:fs/promises';
import * as http from 'node:http';
import * as http2 from 'node:http2';
import * as https from 'node:https';
import { createRequire } from 'node:module';
import * as net from 'node:net';
import * as os from 'node:os';
import { memoryUsage } from 'node:process';
import { setTimeout as laterTimers } from 'node:timers';
import { scheduler, setTimeout as later } from 'node:timers/promises';
import * as tls from 'node:tls';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
import { gzip } from 'node:zlib';

import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { simulate, simulateAsync } from '../../../src/services/define/simulate.ts';
import { AmbientAccessError } from '../../../src/sim/guard/guard.ts';
import type { NodeEnv } from '../../../src/sim/engine/env.ts';
import { matchMessage } from '../../message.ts';

const require = createRequire(import.meta.url);
const HERE = import.meta.filename;
const HOST = '127.0.0.1';
/** Captured before any run, as libraries do. */
const capturedTimeout = globalThis.setTimeout;

/** The only servers that these tests address. The test starts them itself. */
const web = http.createServer((_, response) => response.end('reached'));
const datagrams = createSocket('udp4');
let port = 0;
let datagramPort = 0;
let existingDatagrams: Datagrams;
let existingResolver: dns.Resolver;
let existingSocket: net.Socket;
let existingFile: FileHandle;
let systemServers: string[];
const received: string[] = [];

beforeAll(async () => {
  web.on('connection', (socket) => received.push(`tcp from ${String(socket.remotePort)}`));
  datagrams.on('message', (message) => received.push(`udp ${message.toString('latin1')}`));
  web.listen(0, HOST);
  datagrams.bind(0, HOST);
  await Promise.all([once(web, 'listening'), once(datagrams, 'listening')]);
  port = (web.address() as net.AddressInfo).port;
  datagramPort = datagrams.address().port;
  // Direct all DNS queries to the test's own UDP socket.
  systemServers = dns.getServers();
  dns.setServers([`${HOST}:${datagramPort}`]);
  dnsPromises.setServers([`${HOST}:${datagramPort}`]);
  existingResolver = new dns.Resolver();
  existingResolver.setServers([`${HOST}:${datagramPort}`]);
  existingDatagrams = createSocket('udp4');
  existingSocket = net.connect(port, HOST);
  await once(existingSocket, 'connect');
  existingFile = await open(HERE);
  while (received.length === 0) await later(1);
  received.length = 0;
  cluster.setupPrimary({ exec: '/dev/null' });
});
afterAll(async () => {
  dns.setServers(systemServers);
  dnsPromises.setServers(systemServers);
  existingDatagrams.close();
  existingSocket.destroy();
  await existingFile.close();
  web.close();
  datagrams.close();
});

const ignoreErrors = <T extends { on(event: 'error', listener: () => void): unknown }>(
  thing: T,
): T => {
  thing.on('error', () => undefined);
  return thing;
};
const url = (): string => `http://${HOST}:${port}`;
const noop = (): void => undefined;

type GuardedApi = readonly [name: string, open: () => unknown];

const BLOCKED: readonly GuardedApi[] = [
  [
    'dns.lookup, named',
    () => {
      lookup('localhost', noop);
    },
  ],
  [
    'dns.lookup, of the namespace',
    () => {
      dns.lookup('localhost', noop);
    },
  ],
  [
    'dns.lookup, required',
    () => {
      (require('node:dns') as typeof dns).lookup('localhost', noop);
    },
  ],
  ['dns.promises.lookup', () => dns.promises.lookup('localhost')],
  ['dns/promises.lookup', () => dnsPromises.lookup('localhost')],
  [
    'dns.resolve4',
    () => {
      dns.resolve4('localhost', noop);
    },
  ],
  [
    'dns.Resolver made before',
    () => {
      existingResolver.resolve4('localhost', noop);
    },
  ],
  [
    'dns/promises.Resolver',
    () => {
      const resolver = new dnsPromises.Resolver();
      resolver.setServers([`${HOST}:${datagramPort}`]);
      return resolver.resolve4('localhost');
    },
  ],
  ['net.connect', () => ignoreErrors(net.connect(port, HOST))],
  ['net.Socket.connect', () => ignoreErrors(new net.Socket()).connect(port, HOST)],
  ['net.Server.listen', () => ignoreErrors(net.createServer()).listen(0, HOST)],
  ['a socket connected before', () => existingSocket.write('GET / HTTP/1.0\r\n\r\n')],
  ['tls.connect', () => ignoreErrors(tls.connect(port, HOST))],
  ['tls.TLSSocket', () => ignoreErrors(new tls.TLSSocket(new net.Socket())).connect(port, HOST)],
  ['http.get', () => ignoreErrors(http.get(url()))],
  ['http.ClientRequest', () => ignoreErrors(new http.ClientRequest(url()))],
  ['http.request, required', () => ignoreErrors((require('http') as typeof http).request(url()))],
  ['http.Server.listen', () => ignoreErrors(http.createServer()).listen(0, HOST)],
  ['https.get', () => ignoreErrors(https.get({ host: HOST, port }))],
  ['http2.connect', () => ignoreErrors(http2.connect(url()))],
  ['fetch', () => fetch(url())],
  ['dgram.createSocket', () => createSocket('udp4')],
  [
    'a datagram socket made before',
    () => {
      existingDatagrams.send('x', datagramPort, HOST);
    },
  ],
  ['child_process.spawn, named', () => ignoreErrors(spawn(process.execPath, ['--version']))],
  ['child_process.execFileSync', () => childProcess.execFileSync(process.execPath, ['--version'])],
  [
    'child_process, promisified',
    () => promisify(childProcess.execFile)(process.execPath, ['--version']),
  ],
  ['cluster.fork', () => ignoreErrors(cluster.fork())],
  ['worker_threads.Worker', () => ignoreErrors(new Worker('', { eval: true }))],
  ['MessageChannel', () => new MessageChannel()],
  ['BroadcastChannel', () => new BroadcastChannel('x')],
  ['fs.readFileSync, named', () => readFileSync(HERE)],
  ['fs.existsSync, of the namespace', () => fs.existsSync(HERE)],
  ['fs.readFile, promisified', () => promisify(fs.readFile)(HERE)],
  ['fs.promises.readFile', () => fs.promises.readFile(HERE)],
  ['fs/promises.readFile', () => readFile(HERE)],
  ['fs.createReadStream', () => ignoreErrors(fs.createReadStream(HERE))],
  ['fs.ReadStream', () => ignoreErrors(new fs.ReadStream(HERE as never))],
  ['a file opened before', () => existingFile.read(Buffer.alloc(1), 0, 1, 0)],
  [
    'process.nextTick',
    () => {
      process.nextTick(noop);
    },
  ],
  // The test runner's IPC channel to its parent process. A worker thread has none.
  ['process.send', () => process.send!({})],
  ['WeakRef.deref', () => new WeakRef({}).deref()],
  [
    'FinalizationRegistry.register',
    () => {
      new FinalizationRegistry(noop).register({}, 1);
    },
  ],
  ['setImmediate', () => setImmediate(noop)],
  [
    'queueMicrotask',
    () => {
      queueMicrotask(noop);
    },
  ],
  ['setTimeout', () => setTimeout(noop, 1)],
  ['setTimeout, captured before the run', () => capturedTimeout(noop, 1)],
  ['setTimeout of timers, promisified', () => promisify(laterTimers)(1)],
  ['timers/promises.setTimeout', () => later(1)],
  ['timers/promises.scheduler.wait', () => scheduler.wait(1)],
  ['AbortSignal.timeout', () => AbortSignal.timeout(1)],
  ['Atomics.wait', () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1)],
  ['crypto.randomUUID', () => crypto.randomUUID()],
  ['crypto.randomUUID, named', () => randomUUID()],
  ['crypto.randomBytes', () => randomBytes(4)],
  ['crypto.getRandomValues', () => crypto.getRandomValues(new Uint8Array(4))],
  [
    'crypto.webcrypto.getRandomValues',
    () => nodeCrypto.webcrypto.getRandomValues(new Uint8Array(4)),
  ],
  ['crypto.generateKeyPairSync', () => nodeCrypto.generateKeyPairSync('ed25519')],
  [
    'crypto.pbkdf2, asynchronous',
    () => {
      pbkdf2('a', 'b', 1, 8, 'sha256', noop);
    },
  ],
  ['crypto.subtle.digest, asynchronous', () => crypto.subtle.digest('SHA-256', new Uint8Array(4))],
  [
    'zlib.gzip, asynchronous',
    () => {
      gzip('a', noop);
    },
  ],
  ['os.hostname', () => os.hostname()],
  ['os.uptime', () => os.uptime()],
  ['os.cpus', () => os.cpus()],
  ['process.hrtime', () => process.hrtime.bigint()],
  ['process.uptime', () => process.uptime()],
  ['process.memoryUsage', () => process.memoryUsage()],
  ['process.memoryUsage, named', () => memoryUsage()],
  ['process.memoryUsage.rss', () => process.memoryUsage.rss()],
  ['process.pid', () => process.pid],
  ['performance.now', () => performance.now()],
  ['performance.timeOrigin', () => performance.timeOrigin],
  ['Date.now', () => Date.now()],
  ['new Date()', () => new Date()],
  ['Math.random', () => Math.random()],
];

/** APIs that return the same result in every run and on every machine. */
const HARMLESS: readonly (readonly [name: string, open: () => unknown, answer: unknown])[] = [
  ['structuredClone', () => structuredClone({ a: [1] }), { a: [1] }],
  ['a hash', () => nodeCrypto.createHash('md5').update('a').digest('hex').slice(0, 4), '0cc1'],
  ['local time', () => new Date(0).getHours(), 0],
  [
    'a formatted local time',
    () => new Date(0).toString(),
    'Thu Jan 01 1970 00:00:00 GMT+0000 (Coordinated Universal Time)',
  ],
  [
    'Intl with the time zone',
    () => new Intl.DateTimeFormat('en').resolvedOptions().timeZone,
    'UTC',
  ],
  ['the environment', () => process.env['NO_SUCH_VARIABLE'], undefined],
];

/** Returns the error that ended the run, or null. */
async function captureError(run: () => unknown): Promise<unknown> {
  try {
    await run();
    return null;
  } catch (error) {
    return error;
  }
}

const common = { seed: '1', duration: '1ms' };
const ENTRY_POINTS: readonly (readonly [name: string, run: (open: () => unknown) => unknown])[] = [
  [
    'a handler',
    (open) => simulate({ ...common, nodes: { n: () => ({ onStart: () => void open() }) } }),
  ],
  [
    'an async handler, after a wait',
    (open) =>
      simulateAsync({
        ...common,
        nodes: {
          n: (env: NodeEnv) => ({
            onStart: async () => {
              await env.sleepAsync(10);
              await open();
            },
          }),
        },
      }),
  ],
  [
    'a simulation',
    (open) => {
      const nodes = { n: () => ({ onStart: () => void open() }) };
      const { protocol, scenario } = simulation({ name: 'guarded', nodes, duration: '1ms' });
      const text = JSON.stringify(scenario);
      return runScenario(compileScenario(text, 'guarded.ts', { guarded: protocol }), { seed: '1' });
    },
  ],
  [
    'simTest',
    async (open) => {
      let test: () => Promise<void> = () => Promise.resolve();
      let thrown: unknown = null;
      const simTest = createSimTest(
        (_name, body) => (test = body),
        ({ error }) => {
          thrown = error;
          return error.message;
        },
        { CI: 'true' },
      );
      const nodes = { n: () => ({ onStart: () => void open() }) };
      simTest('guarded', { nodes, seeds: 1 }, async (sim) => {
        await sim.run('1ms');
      });
      await test().catch((error: unknown) => {
        throw thrown ?? error;
      });
    },
  ],
];

describe.each(ENTRY_POINTS)('from %s', (_, run) => {
  it.each(BLOCKED)('%s ends the run with a stack trace of the call', async (_name, open) => {
    const error = await captureError(() => run(open));
    expect(error).toBeInstanceOf(AmbientAccessError);
    expect((error as Error).stack).toContain('all-apis.long.test.ts');
  });

  it.each(HARMLESS)('%s is deterministic', async (_name, open, expected) => {
    let seen: unknown = 'nothing';
    expect(await captureError(() => run(() => void (seen = open())))).toBeNull();
    expect(seen).toEqual(expected);
  });
});

it('import() of an unloaded module ends the run, with advice on where to import it', async () => {
  const onStart = async (): Promise<void> => {
    await import('../../sim/support/loaded-late.ts');
  };
  const error = await captureError(() =>
    simulateAsync({ ...common, nodes: { n: () => ({ onStart }) } }),
  );
  expect(error).toBeInstanceOf(AmbientAccessError);
  expect((error as Error).message).toEqual(matchMessage('import()'));
});

it('no blocked call reached the test servers', async () => {
  const last = net.connect(port, HOST);
  await once(last, 'connect');
  existingDatagrams.send('last', datagramPort, HOST);
  while (received.length < 2) await later(1);
  last.destroy();
  expect([...received].sort((a, b) => a.localeCompare(b))).toEqual([
    expect.stringMatching(/^tcp/),
    'udp last',
  ]);
});
