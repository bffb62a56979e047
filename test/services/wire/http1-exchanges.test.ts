import { expect, it } from 'vitest';

import type { Exchange } from '../../../src/services/wire/exchanges/exchange.ts';
import { Http1Exchanges } from '../../../src/services/wire/exchanges/http1-exchanges.ts';

function read(sent: string, received: string, pieceBytes = Infinity) {
  const exchanges: Exchange[] = [];
  const reader = new Http1Exchanges((exchange) => exchanges.push(exchange));
  for (const [side, text] of [
    ['sent', sent],
    ['received', received],
  ] as const)
    for (let at = 0; at < text.length; at += pieceBytes)
      reader[side](Buffer.from(text.slice(at, at + pieceBytes), 'latin1'));
  const { isWaiting } = reader;
  const seen = exchanges.map(({ method, path, status }) => `${method} ${path} ${String(status)}`);
  return { seen, isWaiting };
}

const DECOY = 'HTTP/1.1 200 OK\r\n\r\nGET /decoy HTTP/1.1\r\n\r\n';
const SIZED = `Content-Length: ${DECOY.length}\r\n\r\n${DECOY}`;
const CHUNKED = `Transfer-Encoding: chunked\r\n\r\n${DECOY.length.toString(16)}\r\n${DECOY}\r\n0\r\nx: y\r\n\r\n`;

it.each([1, 7, Infinity])(
  'pairs requests with responses that arrive in chunks of %d bytes',
  (pieceBytes) => {
    const sent = [
      `POST /a HTTP/1.1\r\n${SIZED}`,
      'HEAD /b HTTP/1.1\r\n\r\n',
      `PUT /c HTTP/1.1\r\n${CHUNKED}`,
      'DELETE /d HTTP/1.1\r\n\r\n',
      'GET /e HTTP/1.1\r\n\r\n',
    ];
    const received = [
      `HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 500 Oops\r\n${CHUNKED}`,
      'HTTP/1.1 404 Not Found\r\nContent-Length: 90\r\n\r\n',
      `HTTP/1.1 409 Conflict\r\n${SIZED}`,
      'HTTP/1.1 204 No Content\r\n\r\n',
    ];
    expect(read(sent.join(''), received.join(''), pieceBytes)).toEqual({
      seen: ['POST /a 500', 'HEAD /b 404', 'PUT /c 409', 'DELETE /d 204', 'GET /e null'],
      isWaiting: true,
    });
  },
);

it('waits for the rest of a body, but not on an upgraded connection', () => {
  const request = 'GET / HTTP/1.1\r\n\r\n';
  expect(read(request, 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nx').isWaiting).toBe(true);
  expect(read(request, 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nxy').isWaiting).toBe(false);
  expect(read(request, `HTTP/1.1 101 Switching\r\n\r\n${DECOY}`)).toMatchObject({
    seen: ['GET / 101'],
    isWaiting: false,
  });
});
