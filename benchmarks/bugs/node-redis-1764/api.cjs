const { createClient } = require('redis');

const redis = createClient({ url: 'redis://redis' }).on(
  'error',
  require('../../common/log-error.cjs'),
);
redis.connect();

require('../../common/serve.cjs')({ 'POST /messages': (text) => redis.publish('messages', text) });
