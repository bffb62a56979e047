const assert = require('node:assert');
const Redis = require('ioredis');
const { Mutex } = require('redis-semaphore');
const sendMail = require('../../common/send-mail.cjs');

const redis = new Redis({ host: 'redis', keepAlive: 5000, maxRetriesPerRequest: null });
redis.on('error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({
  async 'POST /jobs'(job) {
    let isReleased = false;
    const mutex = new Mutex(redis, job, {
      refreshInterval: 1000,
      onLockLost(error) {
        assert.ok(!isReleased, 'a lock was reported as lost after its release');
        console.error(error.message);
      },
    });
    await mutex.acquire();
    await sendMail(job);
    await mutex.release();
    isReleased = true;
  },
});
