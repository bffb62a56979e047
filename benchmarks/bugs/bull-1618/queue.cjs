const Queue = require('bull');

const redis = {
  host: 'redis',
  keepAlive: 5000,
  maxRetriesPerRequest: null,
  enableReadyCheck: false,
};

module.exports = new Queue('mails', { redis, settings: { maxStalledCount: 10 } });
module.exports.on('error', require('../../common/log-error.cjs'));
