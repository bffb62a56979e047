// A lobby in memory. With BUG=1, another request can take the nickname while this one waits.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

const members = [];

async function join(nickname) {
  if (members.includes(nickname)) return [409, {}];
  await setTimeout(50);
  if (process.env.BUG !== '1' && members.includes(nickname)) return [409, {}];
  members.push(nickname);
  return [201, { nickname }];
}

createServer(async (request, response) => {
  const body = await text(request);
  const [status, result] =
    request.method === 'POST' ? await join(JSON.parse(body).nickname) : [200, members];
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(result));
}).listen(3000);
