const knex = require('knex')({
  client: 'pg',
  connection: {
    connectionString: 'postgres://app@db/postgres',
    connectionTimeoutMillis: 3000,
    keepAlive: true,
    keepAliveInitialDelayMillis: 5000,
  },
  acquireConnectionTimeout: 3000,
});

require('../../common/serve.cjs')({
  'POST /items': (name) =>
    knex('items')
      .insert({ name })
      .timeout(5000)
      .then(() => name),
  async 'GET /export'() {
    let csv = '';
    for await (const { name } of knex('items').select('name').stream()) csv += `${name}\n`;
    return csv;
  },
});
