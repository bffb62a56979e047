import { connect } from 'node:net';

/** Opens a connection for one command at a time. A command resolves to its raw reply. */
export function connectRedis(onClose = () => undefined) {
  const socket = connect(6379, 'cache');
  const waiting = [];
  socket.on('data', (bytes) => {
    const reply = String(bytes);
    waiting.shift()?.[reply.startsWith('-') ? 'reject' : 'resolve'](reply);
  });
  socket.on('error', () => undefined);
  socket.on('close', () => {
    for (const { reject } of waiting.splice(0)) reject('connection lost');
    onClose();
  });
  const send = (...words) =>
    new Promise((resolve, reject) => {
      if (socket.destroyed) return reject('connection is closed');
      waiting.push({ resolve, reject });
      socket.write(`*${words.length}\r\n${words.map((w) => `$${w.length}\r\n${w}\r\n`).join('')}`);
    });
  return Object.assign(send, { close: () => socket.destroy() });
}
