// Counts requests in Redis. It reconnects, unless a reopened connection ends before it is ready.
const { createServer } = require('node:http');
const { connect } = require('node:net');

const encode = (...words) =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
const waiting = [];
let ready = null;
let wasReady = false;

function open() {
  const socket = connect(6379, 'cache');
  let isConnected = false;
  socket.on('connect', () => {
    isConnected = true;
    socket.write(encode('INFO'));
  });
  socket.on('data', () => {
    if (ready !== null) waiting.shift()?.end();
    [ready, wasReady] = [socket, true];
  });
  socket.on('error', () => {});
  socket.on('close', () => {
    if (ready !== null || !isConnected || !wasReady) setTimeout(open, 20);
    ready = null;
    waiting.splice(0).forEach(refuse);
  });
}

function refuse(response) {
  response.writeHead(503).end();
}

open();
createServer((_request, response) => {
  if (ready === null) return refuse(response);
  waiting.push(response);
  ready.write(encode('INCR', 'visits'));
}).listen(3000);
