const { Pool } = require('pg');

const pool = new Pool({
  connectionString: 'postgres://app@db/postgres',
  query_timeout: 5000,
  connectionTimeoutMillis: 5000,
});
pool.on('error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({
  async 'POST /jobs'(job) {
    await pool.query("select graphile_worker.add_job('mail', $1)", [JSON.stringify({ job })]);
  },
});
