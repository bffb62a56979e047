// A server that blocks its event loop in several ways.
const { fsyncSync, openSync, writeSync } = require('node:fs');
const { createServer } = require('node:http');

const ways = {
  loop: () => {
    const end = Date.now() + 3_000;
    while (Date.now() < end);
  },
  forever: () => {
    while (performance.now() > 0);
  },
  wait: () => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3_000);
  },
  sync: () => {
    const file = openSync('/data', 'w');
    for (let part = 0; part < 300; part += 1) {
      writeSync(file, 'x');
      fsyncSync(file);
    }
  },
};

createServer((request, response) => {
  const way = ways[request.url.slice(1)];
  if (way !== undefined) {
    console.log('begins');
    way();
    console.log('has ended');
  }
  response.end('done');
}).listen(80);
setInterval(() => console.log('tick'), 1_000);
