const Redis = require('ioredis');

const redis = new Redis.Cluster(
  [1, 2, 3].map((number) => ({ host: `redis${number}`, port: 6379 })),
  { redisOptions: { keepAlive: 5000 } },
);
redis.on('error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({ 'POST /items': (item) => redis.set(item, 1) });
