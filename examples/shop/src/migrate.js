import { scryptSync } from 'node:crypto';

import { pool, query } from './db.js';

await query(`
  create table users (email text primary key, password_hash text not null);
  create table sessions (token text primary key, email text not null references users);
  create table products (name text primary key, cents integer not null, stock integer not null);
  create table orders (
    id serial primary key,
    email text not null references users,
    product text not null references products,
    cents integer not null,
    paid boolean not null default false
  );
  insert into products values ('ticket', 2500, 20);
`);
const email = 'ada@example.com';
const hash = scryptSync('correct-horse', email, 32).toString('hex');
await query('insert into users values ($1, $2)', email, hash);
await pool.end();
