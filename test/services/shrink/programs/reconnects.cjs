// Keeps one connection to Redis. It gives up if that is lost again before the first response.
const { createServer } = require('node:http');
const { connect } = require('node:net');

function open(isRetry) {
  let state = 'connecting';
  connect(6379, 'cache', function () {
    state = 'greeting';
    this.write('*1\r\n$4\r\nPING\r\n');
  })
    .on('data', () => (state = 'ready'))
    .on('error', () => {})
    .on('close', () => {
      if (isRetry && state === 'greeting') throw new Error('lost twice');
      setTimeout(open, 20 + Math.random() * 200, isRetry || state === 'ready');
    });
}

open(false);
createServer((request, response) => response.end()).listen(3000);
