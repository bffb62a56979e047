// Accepts an item once the master of its slot and that master's replica have it.
const { createServer } = require('node:http');
const { Cluster } = require('ioredis');

const cluster = new Cluster([{ host: 'cache1' }, { host: 'cache2' }, { host: 'cache3' }], {
  // A pipeline that is redirected in part does not refresh the slots.
  slotsRefreshInterval: 2_000,
  redisOptions: { commandTimeout: 2_000, keepAlive: 5_000 },
}).on('error', ({ message }) => console.error(message));

async function store(key) {
  const [[error], [, replicas]] = await cluster.pipeline().set(key, 1).wait(1, 500).exec();
  return error === null && replicas === 1;
}

const server = createServer(async (request, response) => {
  const timer = setTimeout(() => response.writeHead(503).end(), 3_000);
  const isStored = await store(request.url).catch(() => false);
  clearTimeout(timer);
  if (response.headersSent) return;
  if (!server.listening) response.setHeader('connection', 'close');
  response.writeHead(isStored ? 201 : 503).end();
}).listen(80);

process.on('SIGTERM', () => server.close(() => process.exit(0)));
