// Responds to /env, to /settings, and to `POST /fs` with the result of a file system call.
import fs from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

import settings from './settings.mjs';

async function respond(request) {
  if (request.url === '/env') return process.env;
  if (request.url === '/settings') return settings;
  const [call, ...args] = await json(request);
  try {
    return (await fs.promises[call](...args)) ?? 'ok';
  } catch (error) {
    return error.code;
  }
}

if (process.argv.includes('--prepare')) fs.writeFileSync('/data/prepared', 'yes');
else
  createServer(async (request, response) => {
    response.end(JSON.stringify(await respond(request)));
  }).listen(3000);
