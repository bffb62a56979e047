// The client of lock-server.mjs.
import { once } from 'node:events';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';

const PORT = 7000;

export function client({ servers, timeoutMs }) {
  let idle = null;

  function open() {
    const socket = connect(PORT, servers[0]).on('error', () => {});
    return { socket, lines: createInterface(socket).on('error', () => {}) };
  }

  async function call(request) {
    const connection = idle?.socket.writable ? idle : open();
    idle = null;
    connection.socket.write(`${JSON.stringify(request)}\n`);
    try {
      const signal = AbortSignal.timeout(timeoutMs / 4);
      const [line] = await once(connection.lines, 'line', { signal });
      idle?.socket.destroy();
      idle = connection;
      return JSON.parse(line);
    } catch (error) {
      connection.socket.destroy();
      throw error;
    }
  }

  return {
    async withLock(key, work) {
      let expiry = performance.now() + 0.95 * timeoutMs;
      const { ok, token } = await call({ type: 'acquire', key });
      if (!ok) return;
      const renewal = setInterval(async () => {
        const end = performance.now() + 0.95 * timeoutMs;
        const reply = await call({ type: 'renew', key, token }).catch(() => null);
        if (reply?.ok) expiry = end;
      }, timeoutMs / 3);
      await work({ isHeld: () => performance.now() < expiry, token });
      clearInterval(renewal);
      await call({ type: 'release', key, token });
    },
  };
}
