// Sends a lost command again, as ioredis does. The handler sees an error only after a longer outage.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

import { send } from './redis.mjs';

const resend = (command, attempts = 10) =>
  send(command).catch(async (error) => {
    if (attempts === 1) throw error;
    await sleep(200);
    return resend(command, attempts - 1);
  });

createServer(async (request, response) => {
  try {
    if (request.method === 'GET') return response.end(`{"count":${await resend('SCARD cart')}}`);
    await resend('SADD cart apple');
  } catch {
    if (request.method === 'GET' || process.env.ON_ERROR === 'report') response.statusCode = 503;
  }
  response.end('{}');
}).listen(3000);
