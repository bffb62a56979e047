const { createClientPool } = require('redis');

const pool = createClientPool({ url: 'redis://redis' }).on(
  'error',
  require('../../common/log-error.cjs'),
);
const connected = pool.connect();

require('../../common/serve.cjs')({
  'POST /items': (item) => connected.then(() => pool.sAdd('items', item)),
  'GET /items': () => connected.then(() => pool.sMembers('items')),
});
