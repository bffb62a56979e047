// A service whose start-up and failures are set by environment variables.
const { existsSync, readdirSync, readFileSync, writeFileSync } = require('node:fs');
const { createServer } = require('node:http');
const { connect } = require('node:net');

const { LISTEN_MS = 0, HEALTHY_MS = 0, NEEDS, ON_LOSS, FAIL_MS } = process.env;
const startMs = Date.now();
const isRestart = existsSync('/tmp/started');
writeFileSync('/tmp/started', '');

function listen() {
  createServer((request, response) => {
    if (request.url === '/exit') process.exit(3);
    if (request.url === '/throw') throw new Error('bad order');
    if (request.url === '/files') {
      const rows = readFileSync('/data/seed/rows', 'utf8');
      writeFileSync('/data/seed/rows', 'from a run');
      response.end(`${readdirSync('/data').sort()} ${rows}`);
      return;
    }
    if (request.url === '/missing') response.statusCode = 404;
    if (request.url === '/health' && Date.now() - startMs < HEALTHY_MS) response.statusCode = 503;
    response.end(JSON.stringify({ startMs, nowMs: Date.now() }));
  }).listen(3000);
  setTimeout(() => console.log('warmed up'), Number(HEALTHY_MS));
}

function start() {
  if (LISTEN_MS === 'never') setInterval(() => undefined, 1000);
  else setTimeout(listen, Number(LISTEN_MS));
}

console.log('starting');
if (isRestart && FAIL_MS !== undefined) setTimeout(() => process.exit(4), Number(FAIL_MS));
if (NEEDS === undefined) start();
else {
  const [host, port] = NEEDS.split(':');
  connect(Number(port), host, start)
    .resume()
    .on('end', () => {
      if (ON_LOSS === 'bug') throw new TypeError('pool is undefined');
      throw new Error('Connection terminated unexpectedly');
    });
}
