import { openSync, renameSync } from 'node:fs';
import { createServer } from 'node:http';
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

import { connectRedis } from './redis-client.mjs';

const { RECONNECT_MS = '100', STUCK = '', FAILURE = '500', SHUTDOWN, HEARTBEAT } = process.env;
let redis;
(function open() {
  const heartbeat = HEARTBEAT && setInterval(() => undefined, 20_000);
  redis = connectRedis(() => {
    if (HEARTBEAT === 'cleared') clearInterval(heartbeat);
    if (STUCK !== hostname()) setTimeout(open, Number(RECONNECT_MS));
  });
})();

const pool = { idle: [], size: 0 };
const names = new Set();
const files = [];
const routes = {
  'GET /count': () => redis('GET', 'count'),
  'POST /count': () => redis('INCR', 'count'),
  'GET /seed': async () => {
    if ((await redis('GET', 'count')).startsWith('$-1')) throw 'no data';
  },
  'POST /once': () => {
    if (names.has('once')) throw 'failed';
    names.add('once');
  },
  'POST /charge': () => fetch('http://payments/charges', { method: 'POST' }),
  'POST /slow': async () => {
    await sleep(200);
    await redis('INCR', 'count');
  },
  'GET /poll': () => sleep(3_000),
  'GET /download': async (response) => {
    response.write('start');
    await sleep(200);
    // An error leaves the response open.
    await redis('GET', 'count').catch(() => new Promise(() => undefined));
  },
  'GET /interval': () => void setInterval(() => undefined, 60_000),
  'GET /timeout': () => void setTimeout(() => undefined, 5_000),
  'GET /file': () => void files.push(openSync(import.meta.filename)),
  'GET /replace': () => {
    files.push(openSync('/tmp/new', 'w'));
    renameSync('/tmp/new', '/tmp/data');
  },
  'GET /segment': () => void files.push(openSync(`/tmp/${files.length}`, 'w')),
  'GET /connection': () => connectRedis()('GET', 'count'),
  'GET /pooled': async () => {
    if (HEARTBEAT === 'pooled' && pool.size < 8) setInterval(() => undefined, 30_000);
    // It opens a connection for each of the first eight requests, and then takes turns.
    const connection = ++pool.size <= 8 ? connectRedis() : pool.idle.shift();
    await connection('GET', 'count');
    pool.idle.push(connection);
  },
};

const server = createServer(async (request, response) => {
  try {
    await routes[`${request.method} ${request.url}`](response);
  } catch (error) {
    if (FAILURE === 'hang') return;
    response.statusCode = Number(FAILURE);
    response.write(String(error));
  }
  response.end();
}).listen(3000);

const shutdowns = {
  drain: () => server.close(() => process.exit()),
  exit: () => process.exit(),
  'redis first': () => {
    redis.close();
    server.close(() => process.exit());
  },
};
if (SHUTDOWN !== undefined) process.once('SIGTERM', shutdowns[SHUTDOWN]);
