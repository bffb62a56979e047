import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

import { attempt, listen, print } from '../support/helpers.mjs';

const HOST = '127.0.0.1';
const limits = { headersTimeout: 60, requestTimeout: 120, connectionsCheckingInterval: 20 };
const server = createServer({ ...limits, maxHeaderSize: 1_000 }, (request, response) => {
  if (request.url !== '/hang') request.resume().on('end', () => response.end('done'));
});
const port = await listen(server);

async function send(name, bytes) {
  const socket = connect(port, HOST);
  socket.write(bytes);
  const lines = (await text(socket)).split('\r\n');
  print(
    name,
    lines.filter((line) => !line.startsWith('Date')),
  );
}

await send('incomplete headers', 'GET / HTTP/1.1\r\nHost: a\r\n');
await send('incomplete body', 'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nab');
await send('large headers', `GET / HTTP/1.1\r\nHost: ${'a'.repeat(2_000)}\r\n\r\n`);
await send('no host', 'GET / HTTP/1.1\r\nConnection: close\r\n\r\n');
await send('not HTTP', 'hello\r\n\r\n');
await send('HTTP/1.0', 'GET / HTTP/1.0\r\n\r\n');

const request = get({ host: HOST, port, path: '/hang', timeout: 20 });
await once(request, 'timeout');
print(await attempt(() => once(request.destroy(), 'response')));
const signal = AbortSignal.timeout(20);
print(await attempt(() => fetch(`http://${HOST}:${port}/hang`, { signal })));
server.setTimeout(20);
await send('socket timeout', 'GET /hang HTTP/1.1\r\nHost: a\r\n\r\n');
server.setTimeout(0);

const [first] = await once(get({ host: HOST, port }), 'response');
print(await text(first), first.headers['keep-alive']);
const second = get({ host: HOST, port });
print(await text((await once(second, 'response'))[0]), second.reusedSocket);
server.closeAllConnections();
await once(server.close(), 'close');

{
  const server = createServer();
  const unused = connect(await listen(server), HOST).resume();
  await once(server, 'connection');
  server.close();
  await once(unused, 'close');
  console.log('close() ends a connection that has sent nothing');
}
