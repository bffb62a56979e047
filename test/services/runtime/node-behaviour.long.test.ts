// Behaviour that needs faults or hours of simulated time. differential/ compares the rest with
// Node.js.

import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, describe, expect, test } from 'vitest';

import { matchMessage } from '../../message.ts';
import { CERTIFICATE, KEY } from './http2/certificate.ts';
import { serviceWorld, type ServiceWorld } from './service-world.ts';

const SECOND_US = 1_000_000;
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-behaviour-')));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function createWorld(
  sources: Record<string, string>,
  env: Record<string, string> = {},
): ServiceWorld {
  // The contents of project files are cached by their path.
  const project = mkdtempSync(join(folder, 'project-'));
  writeFileSync(join(project, 'ca.pem'), CERTIFICATE);
  const services = Object.entries(sources).map(([name, source]) => {
    const entry = join(project, `${name}.cjs`);
    writeFileSync(entry, source);
    return [name, { entry, env }] as const;
  });
  return serviceWorld({ project, services: Object.fromEntries(services) });
}

/** Runs the world, and returns the printed lines without their time and node. */
async function run({ simulation, log }: ServiceWorld, seconds = 5): Promise<string[]> {
  await simulation.runAsync({ untilUs: seconds * SECOND_US, maxEvents: 20_000 });
  return log.map((line) => line.replace(/^\S+ \S+ /, ''));
}

const listRejections = ({ simulation }: ServiceWorld): string[] =>
  simulation.limits.unsupported.map(({ message }) => message);

test.each([
  ['setKeepAlive(true)', 7_200 + 9 * 75],
  ['setKeepAlive(true, 999)', 7_200 + 9 * 75],
  ['setKeepAlive(true, 3000)', 3 + 10],
  ['setKeepAlive(true, 3000).setKeepAlive(true, 0)', 3 + 10],
])('after %s, a dead peer is noticed in %d s', async (call, seconds) => {
  const world = createWorld({
    server: `require('net').createServer().listen(80);`,
    client: `const socket = require('net').connect(80, 'server', () => socket.${call});
      socket.on('error', ({ code }) => console.log(code, Math.round(process.uptime())));`,
  });
  world.simulation.control(SECOND_US / 2, 'power loss', () => {
    world.hosts[0]!.crash('power-loss');
  });
  expect(await run(world, 10_000)).toEqual([`ETIMEDOUT ${seconds}`]);
});

test('seconds of setImmediate() take few events, and requests are served in the meantime', async () => {
  const world = createWorld({
    server: `require('net').createServer((socket) => setImmediate(() => socket.end('answer'))).listen(80);
      const spin = () => process.uptime() < 2 ? setImmediate(spin) : console.log('done');
      spin();`,
    client: `setTimeout(() => {
        const sent = Date.now();
        require('net').connect(80, 'server').on('data', () => console.log(Date.now() - sent, 'ms'));
      }, 1500);`,
  });
  expect(await run(world)).toEqual(['4 ms', 'done']);
  expect(world.simulation.trace.events).toBeLessThan(5_000);
  expect(world.simulation.limits.notes).toMatchObject([{ kind: 'slowed-immediates' }]);
});

test('a pause counts as event-loop delay, and due timers then run before waiting data', async () => {
  const world = createWorld({
    server: `const delay = require('perf_hooks').monitorEventLoopDelay();
      delay.enable();
      require('net').createServer((socket) => socket.on('data', () => console.log('data'))).listen(80);
      setTimeout(() => console.log('timer', Math.round(delay.max / 1e8) / 10), 2500);`,
    client: `const socket = require('net').connect(80, 'server');
      setTimeout(() => socket.write('x'), 1500);`,
  });
  const server = world.hosts[0]!;
  world.simulation.control(SECOND_US, 'pause', server.pause.bind(server));
  world.simulation.control(3 * SECOND_US, 'resume', server.resume.bind(server));
  expect(await run(world)).toEqual(['timer 2', 'data']);
});

test('ECDH keys, UUIDs and file dates follow the seed and the simulated clock', async () => {
  const app = `const crypto = require('crypto');
    console.log(crypto.createECDH('prime256v1').generateKeys('hex'), crypto.randomUUIDv7?.());
    console.log(new File([], 'a').lastModified === Date.now(), new Intl.DateTimeFormat('en-US').format());`;
  const lines = await run(createWorld({ app }));
  expect(lines[1]).toBe('true 1/1/2026');
  expect(await run(createWorld({ app }))).toEqual(lines);
});

test('an unknown time zone is reported, whether it is set in env or assigned', async () => {
  const worlds = [
    createWorld({ app: '' }, { TZ: 'JST-9' }),
    createWorld({ app: `process.env.TZ = 'europe/paris';` }),
    createWorld({ app: '' }, { TZ: 'Etc/UTC' }),
  ];
  for (const world of worlds) await run(world);
  expect(
    worlds.map(({ simulation }) => simulation.limits.notes.map(({ message }) => message)),
  ).toEqual([
    [expect.stringContaining('TZ to "JST-9"')],
    [expect.stringContaining('TZ to "europe/paris"')],
    [],
  ]);
});

describe('Unix domain sockets', () => {
  test('listening is rejected with the path and the line, even if the service would retry', async () => {
    const world = createWorld({
      app: `const server = require('net').createServer();
        server.on('error', () => server.listen('app.sock')).listen('app.sock');`,
    });
    await run(world);
    expect(listRejections(world)).toEqual([matchMessage('"app.sock"', 'app.cjs:2', 'TCP')]);
  });

  test.each([
    ['crashes', `require('net').connect('/run/db.sock');`],
    ['exits', `require('net').connect('/run/db.sock').on('error', () => process.exit(1));`],
    [
      'retries',
      `(function retry() { require('net').connect('/run/db.sock').on('error', retry); })();`,
    ],
  ])('connecting is rejected if the service then %s', async (_, app) => {
    const world = createWorld({ app });
    await run(world, 0.0001);
    expect(listRejections(world)).toEqual([expect.stringContaining('"/run/db.sock" at app.cjs:1')]);
  });

  test('a probe with a fallback to TCP gets only a note', async () => {
    const world = createWorld({
      db: `require('net').createServer((socket) => socket.end('row')).listen(80);`,
      app: `const { connect } = require('net');
        const query = () => connect(80, 'db').on('data', (data) => console.log(String(data)));
        for (const ms of [0, 10, 20, 30]) setTimeout(() => connect('/run/db.sock').on('error', query), ms);`,
    });
    expect(await run(world)).toEqual(['row', 'row', 'row', 'row']);
    expect(listRejections(world)).toEqual([]);
    expect(world.simulation.limits.notes).toMatchObject([{ kind: 'unix-domain-socket' }]);
  });
});

describe('TLS', () => {
  const createTlsWorld = (server: object, client: object, env = {}): ServiceWorld =>
    createWorld(
      {
        web: `require('tls').createServer(${JSON.stringify({ cert: CERTIFICATE, key: KEY, ...server })}).listen(443);`,
        app: `require('tls').connect(443, 'web', ${JSON.stringify(client)}, () => console.log('secure'))
          .on('error', ({ code }) => console.log(code));`,
      },
      env,
    );

  test.each([
    ['crl', { crl: [] }, {}],
    ['pfx', { pfx: [] }, {}],
    ['requestOCSP', {}, { requestOCSP: true }],
    ['ecdhCurve', { ecdhCurve: 'P-256' }, { ecdhCurve: 'P-384' }],
  ])('the option %s is rejected by name', async (option, server, client) => {
    const world = createTlsWorld(server, { ca: CERTIFICATE, ...client });
    await run(world);
    expect(listRejections(world)).toEqual([expect.stringContaining(`\`${option}\``)]);
  });

  test.each([
    [{}, 'DEPTH_ZERO_SELF_SIGNED_CERT'],
    [{ NODE_TLS_REJECT_UNAUTHORIZED: '0' }, 'secure'],
    [{ NODE_EXTRA_CA_CERTS: 'ca.pem' }, 'secure'],
  ])('with the environment %j, a self-signed server gives %s', async (env, line) => {
    expect(await run(createTlsWorld({}, {}, env))).toEqual([line]);
  });
});
