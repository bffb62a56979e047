// Carries JSON messages between servers, on one outgoing TCP connection for each peer.
import { connect, createServer } from 'node:net';

const PORT = 7000;
const SILENCE_MS = 400;

export function listen(receive) {
  createServer((socket) => {
    let rest = '';
    socket.setEncoding('utf8').on('error', () => {});
    socket.on('data', (chunk) => {
      const lines = (rest + chunk).split('\n');
      rest = lines.pop();
      for (const line of lines) receive(...JSON.parse(line));
      socket.write('.');
    });
  }).listen(PORT);
}

export function createSender(name) {
  const sockets = new Map();
  function open(peer) {
    const socket = connect({ port: PORT, host: peer, noDelay: true });
    const watchdog = setTimeout(() => socket.destroy(), SILENCE_MS);
    socket.on('data', () => watchdog.refresh());
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(watchdog);
      sockets.delete(peer);
    });
    sockets.set(peer, socket);
    return socket;
  }
  return (peer, message) => {
    (sockets.get(peer) ?? open(peer)).write(`${JSON.stringify([name, message])}\n`);
  };
}
