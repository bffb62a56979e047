import { once } from 'node:events';
import { connect } from 'node:net';

export async function client({ wait }) {
  await wait('100ms');
  const socket = connect(6379, 'cache');
  socket.write('*1\r\n$4\r\nPING\r\n');
  await once(socket, 'data');
  socket.end();
}
