const { drizzle } = require('drizzle-orm/node-postgres');
const { pgTable, text } = require('drizzle-orm/pg-core');
const { Pool } = require('pg');
const logError = require('../../common/log-error.cjs');

const pool = new Pool({
  connectionString: 'postgres://app@db/postgres',
  connectionTimeoutMillis: 3000,
  query_timeout: 2000,
  keepAlive: true,
  keepAliveInitialDelayMillis: 5000,
});
pool.on('error', logError).on('connect', (client) => client.on('error', logError));

const db = drizzle(pool);
const items = pgTable('items', { name: text() });
const audit = pgTable('audit', { name: text() });

require('../../common/serve.cjs')({
  'POST /items': (name) =>
    db.transaction(async (transaction) => {
      await transaction.insert(items).values({ name });
      await transaction.insert(audit).values({ name });
    }),
});
