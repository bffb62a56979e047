import knex from 'knex';

import { DATABASE_URL, DRIVER_OPTIONS } from './postgres.js';

export const db = knex({
  client: 'pg',
  connection: { connectionString: DATABASE_URL, ...DRIVER_OPTIONS },
  pool: { min: 0, max: 5 },
  acquireConnectionTimeout: 5000,
});
