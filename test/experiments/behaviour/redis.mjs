// A connection for each command, so that the services need no Redis client.
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

const encode = (words) =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

export async function send(command) {
  const socket = connect(6379, 'cache');
  socket.write(encode(command.split(' ')) + encode(['QUIT']));
  return Number(/^\d+/m.exec(await text(socket))?.[0] ?? 0);
}
