// A server that does not start without its database.
import { once } from 'node:events';
import { connect } from 'node:net';

export async function server({ timeoutMs }) {
  const socket = connect(6379, 'cache');
  await once(socket, 'connect', { signal: AbortSignal.timeout(timeoutMs) });
  socket.destroy();
  return { read: () => null };
}
