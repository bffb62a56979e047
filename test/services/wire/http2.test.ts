import { expect, test } from 'vitest';

import {
  Http2Connection,
  type ConnectionEvents,
} from '../../../src/services/wire/http2/connection.ts';
import { HeaderDecoder, HeaderEncoder } from '../../../src/services/wire/http2/header-codec.ts';
import type { Header } from '../../../src/services/wire/http2/header-table.ts';
import { huffmanDecode, huffmanEncode } from '../../../src/services/wire/http2/huffman.ts';

/** RFC 7541, section C.4: three requests on one connection. */
const REQUESTS: readonly (readonly [sent: string, more: readonly Header[]])[] = [
  ['828684418cf1e3c2e5f23a6ba0ab90f4ff', []],
  ['828684be5886a8eb10649cbf', [['cache-control', 'no-cache']]],
  ['828785bf408825a849e95ba97d7f8925a849e95bb8e8b4bf', [['custom-key', 'custom-value']]],
];

test('HPACK encodes and decodes the examples of RFC 7541', () => {
  const encoder = new HeaderEncoder();
  const decoder = new HeaderDecoder();
  for (const [at, [sent, more]] of REQUESTS.entries()) {
    const isLast = at === 2;
    const headers: Header[] = [
      [':method', 'GET'],
      [':scheme', isLast ? 'https' : 'http'],
      [':path', isLast ? '/index.html' : '/'],
      [':authority', 'www.example.com'],
      ...more,
    ];
    expect(encoder.encode(headers).toString('hex')).toBe(sent);
    expect(decoder.decode(Buffer.from(sent, 'hex')).headers).toEqual(headers);
  }
});

test('Huffman coding round-trips every byte', () => {
  const bytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
  expect(huffmanDecode(huffmanEncode(bytes))).toEqual(bytes);
  // Eight one-bits are not valid padding.
  expect(huffmanDecode(Buffer.from([0xff]))).toBeNull();
});

function createEndpoint(isServer: boolean, log: string[]): Http2Connection {
  const logEvent =
    (name: string) =>
    (...args: unknown[]): void => {
      log.push(`${name} ${args.map(String).join(' ')}`);
    };
  const events: ConnectionEvents = {
    headers: (stream, { isEnd }) => {
      log.push(`headers ${stream} ${isEnd}`);
    },
    data: logEvent('data'),
    ended: logEvent('ended'),
    closed: logEvent('closed'),
    trailersDue: logEvent('trailersDue'),
    settings: logEvent('settings'),
    ping: logEvent('ping'),
    goaway: logEvent('goaway'),
    other: logEvent('other'),
    foreign: logEvent('foreign'),
  };
  return new Http2Connection(isServer, events);
}

test('a connection accepts input split at any byte, and closes on an invalid header block', () => {
  const events: string[] = [];
  const client = createEndpoint(false, []);
  const server = createEndpoint(true, events);
  client.settings([]);
  const stream = client.request([[':method', 'POST']], false);
  stream.write(Buffer.from('hello'), () => undefined);
  stream.isEnding = true;
  for (const byte of client.take().bytes) server.receive(Buffer.from([byte]));
  expect(events).toEqual(['settings false', 'headers 1 false', 'data 1 hello', 'ended 1']);

  server.receive(Buffer.from('00000101040000000380', 'hex'));
  expect(server.wantsToRead).toBe(true);
  expect(server.take().bytes.toString('hex')).toContain('00000009');
  expect(server.wantsToRead).toBe(false);
});
