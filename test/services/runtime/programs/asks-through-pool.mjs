// Serves requests with one connection to Redis. As in a driver's pool, a command that has to wait is
// written when the response to the previous one arrives.
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { runInThisContext } from 'node:vm';

// Code without a file has no source line, like the code of a package.
const createPool = runInThisContext(`(socket) => {
  const waiting = [];
  const send = () => socket.write('*2\\r\\n$3\\r\\nGET\\r\\n$1\\r\\n' + waiting[0].key + '\\r\\n');
  socket.on('data', () => {
    waiting.shift().resolve();
    if (waiting.length > 0) send();
  });
  return (key) => new Promise((resolve) => waiting.push({ key, resolve }) === 1 && send());
}`);
const get = createPool(connect(6379, 'cache').on('error', () => undefined));

createServer(async (request, response) => {
  if (request.url === '/a') await get('a');
  else await Promise.all([get('b'), get('c')]);
  response.end();
}).listen(80);

for (const path of ['/a', '/b']) await fetch(`http://localhost${path}`);
