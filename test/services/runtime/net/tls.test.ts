import type * as nodeHttps from 'node:https';
import { Duplex } from 'node:stream';
import type * as nodeTls from 'node:tls';

import { expect, test } from 'vitest';

import { ConnectionDecoder } from '../../../../src/services/wire/calls/connection-decoder.ts';
import { CallLog } from '../../../../src/sim/calls/call-log.ts';
import { netWorld } from './net-world.ts';

/** A self-signed certificate for `web`. */
const CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBgzCCASmgAwIBAgIUI4xbl7XoxtzKvJUMpx0/+lN1IMkwCgYIKoZIzj0EAwIw
DjEMMAoGA1UEAwwDd2ViMCAXDTI2MTIyMzEzNTc1NFoYDzIxMjYxMTI5MTM1NzU0
WjAOMQwwCgYDVQQDDAN3ZWIwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQ7L9SW
95vFvj2RWK/ovuF1wna/7SVk7LbZpyJPQbWsoxzqVIudMV1DyymyCZ0l0eAN6BCX
+0w3vrhNeGJqxpQuo2MwYTAdBgNVHQ4EFgQU9gJVwIb3/sTw5ZPFKEUR3t063Dsw
HwYDVR0jBBgwFoAU9gJVwIb3/sTw5ZPFKEUR3t063DswDwYDVR0TAQH/BAUwAwEB
/zAOBgNVHREEBzAFggN3ZWIwCgYIKoZIzj0EAwIDSAAwRQIhAOO/Vl9LNtuQHb8C
xkn06SyLuKxV6TJeGa7bqF8xRhhbAiBeqnt8hLB/mhfXvoBBAdwSjQFdhCimkvHu
bhANtCR17w==
-----END CERTIFICATE-----`;

async function sendRequest(options: nodeHttps.RequestOptions): Promise<string[]> {
  const log: string[] = [];
  const { simulation } = netWorld({
    services: {
      web: (_net, _later, require) => {
        const { createServer } = require<typeof nodeHttps>('node:https');
        createServer({ cert: CERTIFICATE }, (_, response) => response.end('hello')).listen(443);
      },
      client: (_net, _later, require) => {
        const { get } = require<typeof nodeHttps>('node:https');
        get({ host: 'web', ...options }, (response) => {
          response.on('data', (data) => log.push(`${simulation.nowUs / 1_000} ${String(data)}`));
        }).on('error', (error) => log.push((error as { code?: string }).code ?? error.message));
      },
    },
  });
  await simulation.runAsync({ untilUs: 1_000_000 });
  return log;
}

test('https takes one more round trip than http', async () => {
  expect(await sendRequest({ ca: CERTIFICATE })).toEqual(['6 hello']);
});

test("certificate verification fails with Node's error codes", async () => {
  expect(await sendRequest({})).toEqual(['DEPTH_ZERO_SELF_SIGNED_CERT']);
  expect(await sendRequest({ rejectUnauthorized: false })).toEqual(['6 hello']);
  expect(await sendRequest({ ca: CERTIFICATE, servername: 'other' })).toEqual([
    'ERR_TLS_CERT_ALTNAME_INVALID',
  ]);
});

test('requests and responses after the handshake are recognized as HTTP', async () => {
  const { simulation } = netWorld({
    services: {
      web: (_net, _later, require) => {
        const { createServer } = require<typeof nodeHttps>('node:https');
        createServer({ cert: CERTIFICATE }, (_, response) => response.end('hello')).listen(443);
      },
      client: (_net, _later, require) => {
        require<typeof nodeHttps>('node:https').get({ host: 'web', ca: CERTIFICATE });
      },
    },
  });
  simulation.createCallDecoder = (sink) => new ConnectionDecoder(sink);
  const { calls } = CallLog.of(simulation);
  await simulation.runAsync({ untilUs: 1_000_000 });
  expect(calls.flatMap(({ http }) => http ?? [])).toMatchObject([
    { method: 'GET', status: 200, isSecure: true },
  ]);
});

test('TLS works over any duplex stream, as with a proxy', async () => {
  const log: string[] = [];
  const { simulation } = netWorld({
    services: {
      web: (_net, _later, require) => {
        const { createServer } = require<typeof nodeTls>('node:tls');
        createServer({ cert: CERTIFICATE }, (socket) => socket.pipe(socket)).listen(443);
      },
      client: (net, _later, require) => {
        const { connect } = require<typeof nodeTls>('node:tls');
        const below = net.connect(443, 'web');
        const stream = Duplex.from({ readable: below, writable: below });
        const socket = connect({ socket: stream, ca: CERTIFICATE, servername: 'web' });
        socket.on('data', (data) => log.push(String(data))).on('close', () => log.push('closed'));
        socket.end('hello');
      },
    },
  });
  await simulation.runAsync({ untilUs: 1_000_000 });
  expect(log).toEqual(['hello', 'closed']);
});
