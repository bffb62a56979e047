// Returns the stock level after 20 ms. Without a database, it drops the connection immediately.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

createServer(async (request, response) => {
  if (process.env.DATABASE === undefined) {
    request.socket.destroy();
    return;
  }
  await sleep(20);
  response.end('7');
}).listen(3000);
