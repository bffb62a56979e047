// Each route has one kind of data bug, or resembles one.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import Redis from 'ioredis';
import knex from 'knex';
import pg from 'pg';
import postgres from 'postgres';

const url = 'postgres://app@db/app';
const max = Number(process.env.POOL ?? 5);
const pool = new pg.Pool({ connectionString: url, max }).on('error', () => {});
const builder = knex({ client: 'pg', connection: url, pool: { min: 0, max } });
const tagged = postgres(url, { max });
const cache = new Redis({ host: 'cache', lazyConnect: true });

async function transaction(work) {
  const db = await pool.connect();
  try {
    await db.query('begin');
    await work(db);
    await db.query('commit');
  } finally {
    db.release();
  }
}

const addEntry = (db, name) => db.query('insert into entries values ($1)', [name]);
const add = (id, amount) =>
  pool.query('update wallets set balance = balance + $1 where id = $2', [amount, id]);
const readBalance = async (db, id) =>
  (await db.query('select balance from wallets where id = $1', [id])).rows[0].balance;

const routes = {
  deposit: (id) =>
    transaction(async (db) => {
      const balance = await readBalance(db, id);
      await db.query('update wallets set balance = $1 where id = $2', [balance + 1, id]);
      await addEntry(db, id);
    }),
  async register(name) {
    const { rowCount } = await pool.query('select 1 from entries where name = $1', [name]);
    await sleep(50);
    if (rowCount === 0) await addEntry(pool, name);
  },
  async transfer() {
    await add('w-1', -10);
    await add('w-2', 10);
  },
  async balance(id) {
    const cached = await cache.get(id);
    if (cached !== null) return Number(cached);
    const balance = await readBalance(pool, id);
    await cache.set(id, balance);
    return balance;
  },
  bonus: (id) => add(id, 5).then(() => console.error('warning: unrelated')),
  leak: () => pool.query('BEGIN'),
  note: (name) => addEntry(pool, name),
  audit: (name) => transaction((db) => addEntry(db, name)),
  async pooled(name) {
    await pool.query('BEGIN');
    await sleep(600);
    await addEntry(pool, name);
    await pool.query('COMMIT');
  },
  later(name) {
    transaction((db) => sleep(400).then(() => addEntry(db, name)));
  },
  knex: (name) => builder.transaction((db) => sleep(20).then(() => db('entries').insert({ name }))),
  tagged: (name) =>
    tagged.begin((sql) => sleep(20).then(() => sql`insert into entries values (${name})`)),
};

createServer(async (request, response) => {
  const result = await routes[request.url.slice(1)](await json(request));
  response.end(JSON.stringify(typeof result === 'number' ? result : null));
}).listen(3000);
