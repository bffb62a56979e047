const { createClient } = require('redis');

const redis = createClient({ url: 'redis://redis' }).on(
  'error',
  require('../../common/log-error.cjs'),
);
redis.connect();

require('../../common/serve.cjs')({
  'POST /items': (item) => redis.sAdd('items', item),
  'GET /items': () => redis.sMembers('items'),
});
