// Records histories from real Redis servers into test/histories: `node tools/histories/redis.mjs`.
// Set REDIS_SERVER to the binary if it is not on the PATH (Debian: apt-get install redis-server).
import { once } from 'node:events';
import { createRequire } from 'node:module';

import { dataFolder, HOST, recordRegister, startServer, withServers } from './real-servers.mjs';

/** `npm run setup` installs ioredis in test/conformance. */
const { Redis } = createRequire(new URL('../../test/conformance/package.json', import.meta.url))(
  'ioredis',
);
const BINARY = process.env['REDIS_SERVER'] ?? 'redis-server';
const CAS =
  "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end; redis.call('set', KEYS[1], ARGV[2]); return 1";

const connections = [];

function connect(port) {
  const client = new Redis(port, HOST, { retryStrategy: () => 20 });
  // Each connection attempt emits an error until the server is listening.
  client.on('error', () => undefined);
  connections.push(client);
  return client;
}

/** Starts an empty server without persistence. */
async function server(port, ...options) {
  const args = ['--port', port, '--bind', HOST, '--dir', dataFolder(), '--save', '', ...options];
  const child = startServer(BINARY, args);
  await connect(port).ping();
  return child;
}

const clientOf = (port) => {
  const redis = connect(port);
  return {
    async read() {
      const answer = await redis.get('x');
      return answer === null ? null : Number(answer);
    },
    write: (value) => redis.set('x', value),
    cas: async (from, to) => (await redis.eval(CAS, 1, 'x', String(from), to)) === 1,
  };
};

await withServers(async () => {
  await server(19071);
  await recordRegister('redis-ok', () => clientOf(19071));

  // The last client reads from a replica, which is detached from its primary halfway through.
  await server(19072);
  await server(19073, '--replicaof', HOST, 19072);
  const replica = connect(19073);
  while (!(await replica.info('replication')).includes('master_link_status:up'));
  await recordRegister(
    'redis-replica-stale',
    (number) => clientOf(number === 4 ? 19073 : 19072),
    () => replica.replicaof('NO', 'ONE'),
  );

  // The server is killed halfway through and restarts empty, losing its acknowledged writes.
  const first = await server(19074);
  await recordRegister(
    'redis-killed-lost',
    () => clientOf(19074),
    async () => {
      first.kill('SIGKILL');
      await once(first, 'exit');
      await server(19074);
    },
  );
});
for (const connection of connections) connection.disconnect();
