// Subscribes to a Redis channel, and publishes to it from a script that first selects its database.
const net = require('node:net');

const encode = (...words) =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
const SCRIPT = "redis.call('SELECT', 0) return redis.call('PUBLISH', 'news', 'hello')";

setTimeout(() => {
  const socket = net.connect(6379, 'cache');
  socket.write(encode('SUBSCRIBE', 'news'));
  socket.once('data', () => net.connect(6379, 'cache').write(encode('EVAL', SCRIPT, '0')));
  socket.on('data', (data) => data.includes('hello') && console.log('hello'));
  socket.on('error', ({ code }) => console.log(code));
}, 100);
