// Sends `GET /1` and, after its response, `GET /2` on one connection, and logs what the socket does.
const net = require('node:net');

const { PAUSE_MS = '200', KEEP_ALIVE_MS } = process.env;
setInterval(() => undefined, 60_000);
setTimeout(call, 100);

function call() {
  const socket = net.connect(3000, 'api');
  const send = (path) => socket.write(`GET ${path} HTTP/1.1\r\nHost: api\r\n\r\n`);
  if (KEEP_ALIVE_MS !== undefined) socket.setKeepAlive(true, Number(KEEP_ALIVE_MS));
  socket.on('connect', () => send('/1'));
  socket.on('data', (data) => {
    const path = String(data).slice(-2);
    console.log(`got ${path}`);
    if (path === '/1') setTimeout(() => socket.destroyed || send('/2'), Number(PAUSE_MS));
  });
  socket.on('end', () => console.log('end'));
  socket.on('error', ({ code }) => console.log(code));
}
