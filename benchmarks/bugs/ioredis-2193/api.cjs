const Redis = require('ioredis');

const redis = new Redis({ host: 'redis', keepAlive: 5000, autoResendUnfulfilledCommands: false });
redis.on('error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({
  'POST /items': (item) => redis.sadd('items', item),
  'GET /items': () => redis.smembers('items'),
});
