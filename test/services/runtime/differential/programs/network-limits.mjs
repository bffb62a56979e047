// Limits and errors of `net`, `dns`, `http` and `http2` that Node.js implements in native code.
import { createHash } from 'node:crypto';
import dns from 'node:dns/promises';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';

import { attempt, listen, print } from '../support/helpers.mjs';

const host = '127.0.0.1';
const createFields = (count) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`h${index}`, '1']));

const server = http.createServer((_, response) => response.end());
const port = await listen(server);
for (const [limit, count] of [
  [null, 1_500],
  [0, 1_500],
  [4, 2],
  [4, 3],
]) {
  server.maxHeadersCount = limit;
  const request = http.get({ host, port, agent: false, headers: createFields(count) });
  const [response] = await once(request, 'response');
  print('maxHeadersCount', limit, count, response.resume().statusCode);
}

if (net.BoundSocket) print('bound', await attempt(() => new net.BoundSocket({ host, port })));
const [bindError] = await once(net.connect({ host, port, localPort: port }), 'error');
print('localPort', bindError.code, bindError.syscall);

server.maxHeadersCount = 0;
server.on('upgrade', ({ headers }, socket) => {
  const accept = createHash('sha1')
    .update(`${headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`)
    .digest('base64');
  socket.write('HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: upgrade\r\n');
  socket.write(`Sec-WebSocket-Accept: ${accept}\r\n\r\n`);
  socket.resume().end(Buffer.from([0x81, 1, 65]));
});
const [event] = await once(new WebSocket(`ws://${host}:${port}`), 'message');
print('WebSocket', event.data, event instanceof MessageEvent);
server.close();

const resolver = new dns.Resolver();
resolver.setServers([`${host}:${port}`]);
const query = resolver.resolve4('name.test');
resolver.cancel();
print('cancel', await attempt(() => query), resolver.getServers()[0] === `${host}:${port}`);
print('reverse', await attempt(() => resolver.reverse('no address')));

/** Sends one HTTP/2 request, and prints the client's events. */
async function exchange(name, { serverOptions = {}, options, headers, reply, body = 'body' }) {
  const peer = http2.createServer(serverOptions).on('stream', (stream, received) => {
    stream.on('error', () => {}).respond({ ...reply, echo: String(received.padded).trim() });
    if (!stream.writableEnded) stream.end(body);
  });
  const session = http2.connect(`http://${host}:${await listen(peer)}`, options);
  await once(
    session.on('error', () => {}),
    'remoteSettings',
  );
  // The server's settings apply once it has our acknowledgement.
  await new Promise((resolve) => session.ping(resolve));
  const seen = [session.state.localWindowSize];
  const stream = session.request(headers).resume();
  stream.on('response', ({ echo }) => seen.push(echo));
  stream.on('frameError', (...args) => seen.push(args));
  stream.on('error', ({ code }) => seen.push(code));
  await new Promise((resolve) => stream.on('close', resolve));
  print(name, seen, stream.rstCode);
  session.destroy();
  peer.close();
}

const large = { large: 'x'.repeat(70_000) };
const padded = { padded: ' value ' };
await exchange('many fields', { headers: createFields(200) });
await exchange('raised limit', {
  serverOptions: { maxHeaderListPairs: 300 },
  headers: createFields(200),
});
await exchange('many fields in the response', { reply: createFields(200) });
await exchange('list size', {
  serverOptions: { settings: { maxHeaderListSize: 300 } },
  headers: createFields(9),
});
await exchange('large request', { headers: large });
await exchange('lowered limit', {
  options: { maxSendHeaderBlockLength: 200 },
  headers: createFields(20),
});
await exchange('large response', { reply: large });
await exchange('white space', { headers: padded });
await exchange('lenient', {
  serverOptions: { strictFieldWhitespaceValidation: false },
  headers: padded,
});
await exchange('short body', { reply: { 'content-length': 5 } });
await exchange('long body', { reply: { 'content-length': 3 } });
await exchange('space in the path', { headers: { ':path': '/a b' } });
await exchange('HEAD', { headers: { ':method': 'HEAD' }, reply: { 'content-length': 5 } });
await exchange('window', { options: { connectionWindowSize: 1_000_000 } });
