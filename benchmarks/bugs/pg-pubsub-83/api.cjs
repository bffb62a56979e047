const { Pool } = require('pg');

const pool = new Pool({
  connectionString: 'postgres://app@db/postgres',
  query_timeout: 5000,
  connectionTimeoutMillis: 5000,
});
pool.on('error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({
  async 'POST /events'(event) {
    await pool.query("select pg_notify('events', $1)", [event]);
  },
});
