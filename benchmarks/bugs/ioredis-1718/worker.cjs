// The reliable queue of the Redis manual: a job stays in `active` until it is done.
const Redis = require('ioredis');
const sendMail = require('../../common/send-mail.cjs');

const redis = new Redis({ host: 'redis', keepAlive: 5000, maxRetriesPerRequest: null });
redis.on('error', require('../../common/log-error.cjs'));

(async () => {
  for (;;) {
    const job =
      (await redis.lindex('active', -1)) ?? (await redis.brpoplpush('waiting', 'active', 10));
    if (job === null) continue;
    await sendMail(job);
    await redis.lrem('active', 0, job);
  }
})();
