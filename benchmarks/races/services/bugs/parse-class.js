// A backend whose users define classes. Each class has a table, and a row that lists its fields.
import pg from 'pg';

import { createApp, listen } from '../lib/express.js';
import { createPool, runTransaction } from '../lib/postgres.js';
import { IS_BUGGY } from '../lib/process.js';

/** Duplicate row, table and type. */
const DUPLICATE_CODES = ['23505', '42P07', '42710'];

const pool = createPool();
const quote = pg.escapeIdentifier;

async function createClass(client, name, fields) {
  const columns = ['id serial primary key', ...fields.map((field) => `${quote(field)} text`)];
  await client.query(`create table if not exists ${quote(name)} (${columns.join(', ')})`);
  await client.query('insert into classes values ($1, $2)', [name, fields]);
}

async function loadClass(request, response, next) {
  const { rows } = await pool.query('select * from classes where name = $1', [request.params.name]);
  if (rows.length === 0) return response.status(404).json({ error: 'no such class' });
  response.locals.fields = rows[0].fields;
  next();
}

const app = createApp();
app.post('/schemas/:name', async ({ params: { name }, body: { fields } }, response) => {
  try {
    if (IS_BUGGY) await createClass(pool, name, fields);
    else await runTransaction(pool, (client) => createClass(client, name, fields));
    response.status(201).json({ name, fields });
  } catch (error) {
    if (!DUPLICATE_CODES.includes(error.code)) throw error;
    response.status(409).json({ error: 'the class exists' });
  }
});
app.get('/schemas', async (_request, response) => {
  response.json((await pool.query('select * from classes order by name')).rows);
});
app.post('/classes/:name', loadClass, async ({ params, body }, response) => {
  const { fields } = response.locals;
  const { rows } = await pool.query(
    `insert into ${quote(params.name)} (${fields.map(quote).join(', ')})
     values (${fields.map((_field, index) => `$${index + 1}`).join(', ')}) returning *`,
    fields.map((field) => body[field]),
  );
  response.status(201).json(rows[0]);
});
app.get('/classes/:name', loadClass, async ({ params }, response) => {
  response.json((await pool.query(`select * from ${quote(params.name)} order by id`)).rows);
});
listen(app);
