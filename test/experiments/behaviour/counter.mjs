// The bug: an increment reads a number in Redis, and then writes it.
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

const encode = (words) =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

async function send(command) {
  const socket = connect(6379, 'cache');
  socket.write(encode(command.split(' ')) + encode(['QUIT']));
  return Number(/^\d+/m.exec(await text(socket))?.[0] ?? 0);
}

createServer(async (request, response) => {
  const isIncrement = `${request.url} ${await text(request)}`.includes('add');
  const count = await send('GET count');
  if (isIncrement) await send(`SET count ${count + 1}`);
  const add = request.url === '/add-and-tell' ? count + 1 : 'done';
  response.end(JSON.stringify({ data: isIncrement ? { add } : { count } }));
}).listen(3000);
