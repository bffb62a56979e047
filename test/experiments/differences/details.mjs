// A fault between two writes leaves an order without details, on which the read fails.
import { createServer } from 'node:http';

import { send } from '../behaviour/redis.mjs';

createServer(async ({ method }, response) => {
  const command = method === 'GET' ? 'GET' : 'INCR';
  const [orders, details] = [await send(`${command} orders`), await send(`${command} details`)];
  const isBroken = method === 'GET' && orders !== details;
  response.writeHead(isBroken ? 500 : 200).end(JSON.stringify({ orders, details }));
}).listen(3000);
