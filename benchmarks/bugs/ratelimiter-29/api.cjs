// Counts searches against an hourly quota, which all users of one account share.
const { promisify } = require('node:util');
const Redis = require('ioredis');
const Limiter = require('ratelimiter');

const db = new Redis({ host: 'redis', keepAlive: 5000 });
db.on('error', require('../../common/log-error.cjs'));
const limiter = new Limiter({ id: 'shop', db });

require('../../common/serve.cjs')({ 'POST /searches': () => promisify(limiter.get).call(limiter) });
