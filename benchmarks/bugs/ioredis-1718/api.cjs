const Redis = require('ioredis');

const redis = new Redis({ host: 'redis', keepAlive: 5000 });
redis.on('error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({ 'POST /jobs': (job) => redis.lpush('waiting', job) });
