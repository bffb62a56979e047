const Redis = require('ioredis');

// By default the client forgets its scripts every minute, which limits the outage to that time.
const redis = new Redis({ host: 'redis', keepAlive: 5000, maxScriptsCachingTime: 3_600_000 });
redis.on('error', require('../../common/log-error.cjs'));
redis.defineCommand('addItem', {
  numberOfKeys: 1,
  lua: "return redis.call('sadd', KEYS[1], ARGV[1])",
});

require('../../common/serve.cjs')({
  async 'POST /items'(item) {
    const results = await redis.pipeline().addItem('items', item).incr('writes').exec();
    for (const [error] of results) if (error) throw error;
  },
});
