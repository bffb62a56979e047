const net = require('node:net');

/** Encodes a command as RESP. */
const encoded = (words) =>
  `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(String(word))}\r\n${word}\r\n`).join('')}`;

/** A minimal Redis client. `send` resolves to the reply, which must be a single value. */
exports.connect = (host) => {
  const socket = net.connect(6379, host);
  const waiting = [];
  let text = '';
  const fail = (error) => {
    for (const { reject } of waiting.splice(0)) reject(error);
  };
  socket.on('error', fail);
  socket.on('close', () => fail(new Error('closed')));
  socket.setEncoding('utf8').on('data', (part) => {
    text += part;
    for (let reply = first(text); reply !== null; reply = first(text)) {
      text = text.slice(reply.length);
      waiting.shift().resolve(reply.value);
    }
  });
  return {
    socket,
    send: (...words) =>
      new Promise((resolve, reject) => {
        waiting.push({ resolve, reject });
        socket.write(encoded(words), (error) => error && reject(error));
      }),
  };
};

function first(text) {
  const line = /^([+:$-])(.*)\r\n/.exec(text);
  if (line === null) return null;
  const [head, type, value] = line;
  if (type !== '$' || value === '-1') return { length: head.length, value: head.slice(0, -2) };
  const end = head.length + Number(value);
  return text.length < end + 2 ? null : { length: end + 2, value: text.slice(head.length, end) };
}
