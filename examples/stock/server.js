// Returns the stock level after 20 ms. Without a database, it fails immediately.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

createServer(async (_request, response) => {
  if (process.env.DATABASE === undefined) {
    response.statusCode = 500;
    response.end();
    return;
  }
  await sleep(20);
  response.end('7');
}).listen(3000);
