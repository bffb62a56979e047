const { Kysely, PostgresDialect } = require('kysely');
const { Pool } = require('pg');
const logError = require('../../common/log-error.cjs');

const pool = new Pool({
  connectionString: 'postgres://app@db/postgres',
  connectionTimeoutMillis: 3000,
  keepAlive: true,
  keepAliveInitialDelayMillis: 5000,
});
pool.on('error', logError).on('connect', (client) => client.on('error', logError));
const db = new Kysely({ dialect: new PostgresDialect({ pool }) });

require('../../common/serve.cjs')({
  async 'POST /items'(name) {
    const transaction = await db.startTransaction().execute();
    try {
      await transaction.insertInto('items').values({ name }).execute();
      await transaction.insertInto('audit').values({ name }).execute();
      await transaction.commit().execute();
    } catch (error) {
      await transaction.rollback().execute().catch(logError);
      throw error;
    }
  },
  'GET /in-use': () => pool.totalCount - pool.idleCount,
  'GET /items': async () =>
    (await db.selectFrom('items').select('name').execute()).map(({ name }) => name),
});
