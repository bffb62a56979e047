import { createHash } from 'node:crypto';
import { lookup, resolve4 } from 'node:dns/promises';
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { connect } from 'node:net';

const GUID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
const server = createServer((_, response) => response.end('http'));
server.on('upgrade', ({ headers }, socket) => {
  const key = createHash('sha1')
    .update(headers['sec-websocket-key'] + GUID)
    .digest('base64');
  const head = ['HTTP/1.1 101 Switching Protocols', 'Upgrade: websocket', 'Connection: Upgrade'];
  socket.write([...head, `Sec-WebSocket-Accept: ${key}`, '', ''].join('\r\n'));
  socket.write(Buffer.from([0x81, 2, ...Buffer.from('ws')]));
});
await once(server.listen(80), 'listening');

console.log('dns', (await lookup('api')).address === (await resolve4('api'))[0]);
const [response] = await once(get('http://api/'), 'response');
console.log(String((await response.toArray()).join('')));
console.log('fetch', await (await fetch('http://api/')).text());
const socket = connect(80, 'api');
socket.write('GET / HTTP/1.0\r\n\r\n');
console.log('net', String((await socket.toArray()).join('')).split('\r\n')[0]);
const channel = new WebSocket('ws://api/');
const [{ data }] = await new Promise((done) => {
  channel.onmessage = (event) => done([event]);
});
console.log(data);
process.exit();
