const Redis = require('ioredis');

const redis = new Redis({
  name: 'mymaster',
  sentinels: [1, 2, 3].map((number) => ({ host: `redis-sentinel${number}`, port: 26379 })),
  keepAlive: 5000,
});
redis.on('error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({ 'POST /items': (item) => redis.sadd('items', item) });
