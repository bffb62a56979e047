const Redis = require('ioredis');

const redis = new Redis({
  host: 'redis',
  keepAlive: 5000,
  enableReadyCheck: false,
  maxRetriesPerRequest: 0,
});
redis.on('error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({
  'POST /items': (item) => redis.sadd('items', item),
  'GET /items': () => redis.smembers('items'),
});
