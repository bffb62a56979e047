// The bug: an increment reads a number in Redis, and then writes it.
import { createServer } from 'node:http';

import { send } from './redis.mjs';

createServer(async (request, response) => {
  const isIncrement = request.url.includes('add');
  const count = await send('GET count');
  if (isIncrement) await send(`SET count ${count + 1}`);
  response.end(JSON.stringify({ data: isIncrement ? { add: 'done' } : { count } }));
}).listen(3000);
