// Services with a race or a partial write, each in a buggy and a fixed variant. Their simulations
// have plain clients, with no invariant and no assertion.
import { http, mongodb, postgres, rabbitmq, redis } from 'splitbrain/services';

import { createShared, simulate } from './lib/simulations.js';

const LINEARIZABLE = 'requests-linearizable';
const ATOMIC = 'requests-atomic';

const withRedis = () => ({ redis: redis({ persistence: 'always' }) });
const withMongodb = () => ({ db: mongodb() });
const withPostgres = (schema) => () => ({ db: postgres({ server: true, schema }) });

/** `name` is also the file of the service `api`, and `check` should find its bug. */
function define(name, check, { createServers, replicas = 1, worker, ...options }) {
  function createSimulation(isBuggy, extraOptions = {}) {
    const env = { VARIANT: isBuggy ? 'buggy' : 'fixed' };
    const locate = (file) => ({ entry: new URL(`${file}.js`, import.meta.url), env });
    return simulate({
      name: isBuggy ? name : `${name}-fixed`,
      servers: createServers?.(isBuggy),
      programs: { api: { ...locate(name), replicas }, ...(worker && { worker: locate(worker) }) },
      ...options,
      ...extraOptions,
    });
  }
  return { name, check, createSimulation };
}

export const catalogue = [
  define('oversell-postgres', LINEARIZABLE, {
    createServers: withPostgres(`
      create table products (id serial primary key, name text, price_cents int, stock int);
      create table orders (
        id serial primary key, product_id int references products, quantity int, total_cents int,
        created_at timestamptz default now()
      );
      insert into products (name, price_cents, stock) values ('Kettle', 2900, 1000);`),
    async round({ send }) {
      await send('POST /orders', { productId: 1, quantity: 1 });
      await send('GET /products/1');
    },
  }),
  define('oversell-redis', LINEARIZABLE, {
    createServers: withRedis,
    setup: createShared('/events', { stock: 5 }),
    async round({ send, id, data }) {
      await send(`POST /events/${data.id}/tickets`, { buyer: `user-${id}` });
      await send(`GET /events/${data.id}`);
    },
  }),
  define('lost-update', LINEARIZABLE, {
    createServers: withRedis,
    setup: createShared('/wallets', { owner: 'Ada' }),
    async round({ send, number, data }) {
      await send(`POST /wallets/${data.id}/deposits`, { amount: 10 * number });
      await send(`GET /wallets/${data.id}`);
    },
  }),
  define('duplicate-sign-up', LINEARIZABLE, {
    createServers: (isBuggy) => ({
      db: postgres({
        schema: `create table users (
          id serial primary key, email text not null ${isBuggy ? '' : 'unique'}, salt text, hash text,
          created_at timestamptz default now()
        );`,
      }),
    }),
    async round({ send, id, number }) {
      await send('POST /users', {
        email: `user-${id}-${number}@example.com`,
        password: 'tr0ub4dor',
      });
      await send('GET /users');
    },
  }),
  define('double-redemption', LINEARIZABLE, {
    createServers: withMongodb,
    async round({ send, id }) {
      const coupon = await send('POST /coupons', { percent: 20 });
      if (coupon === null) return;
      await send(`POST /coupons/${coupon.code}/redemptions`, { customer: `user-${id}` });
      await send(`GET /coupons/${coupon.code}`);
    },
  }),
  define('double-booking', LINEARIZABLE, {
    createServers: withRedis,
    async round({ send, id, number, state }) {
      state.session ??= await send('POST /login', { user: `user-${id}` });
      if (state.session === null) return;
      const headers = { authorization: `Bearer ${state.session.token}` };
      await send(`PUT /days/2030-05-06/desks/${number}`, {}, headers);
      await send('GET /days/2030-05-06/desks');
    },
  }),
  define('write-skew', LINEARIZABLE, {
    createServers: withPostgres(`
      create table doctors (
        id serial primary key, name text, is_on_call boolean default true, updated_at timestamptz
      );
      insert into doctors (name) values ('Alice'), ('Bob');`),
    async round({ send, id }) {
      await send(`POST /doctors/${id}/leave`);
      await send('GET /doctors');
      await send(`POST /doctors/${id}/return`);
    },
  }),
  define('stale-cache', LINEARIZABLE, {
    createServers: () => ({ ...withMongodb(), ...withRedis() }),
    setup: createShared('/products', { name: 'Kettle', priceCents: 2900 }),
    async round({ send, id, number, data }) {
      await send(`GET /products/${data.id}`);
      await send(`PATCH /products/${data.id}`, { priceCents: 3000 + 100 * id + number });
    },
  }),
  define('duplicate-invoice-number', LINEARIZABLE, {
    createServers: withMongodb,
    async round({ send, id, number }) {
      await send('POST /invoices', { customer: `customer-${id}`, totalCents: 2500 * number });
      await send('GET /invoices');
    },
  }),
  define('lost-array-update', LINEARIZABLE, {
    createServers: withMongodb,
    setup: createShared('/playlists', { name: 'Road trip' }),
    async round({ send, id, number, data }) {
      await send(`POST /playlists/${data.id}/tracks`, { title: `Track ${id}-${number}` });
      await send(`GET /playlists/${data.id}`);
    },
  }),
  define('check-then-act', LINEARIZABLE, {
    createServers: () => ({
      profiles: http({ 'GET /users/:id': { status: 200, body: { avatar: 'default.png' } } }),
    }),
    async round({ send, id, number }) {
      await send('POST /members', { userId: id, nickname: `guest-${id}-${number}` });
      await send('GET /members');
    },
  }),
  define('local-mutex', LINEARIZABLE, {
    createServers: withMongodb,
    replicas: 2,
    setup: createShared('/cards', { balance: 500 }),
    async round({ send, data }) {
      await send(`POST /cards/${data.id}/payments`, { amount: 15 });
      await send(`GET /cards/${data.id}`);
    },
  }),
  define('sqlite-check-then-insert', LINEARIZABLE, {
    async round({ send, id, number }) {
      await send('POST /polls/lunch/votes', { voter: `user-${id}-${number}`, choice: 'pizza' });
      await send('GET /polls/lunch');
    },
  }),
  define('late-idempotency-key', LINEARIZABLE, {
    createServers: () => ({
      ...withMongodb(),
      payments: http({ 'POST /v1/charges': { status: 201, body: { id: 'ch_3Nx8Kq' } } }),
    }),
    async round({ send, id, number }) {
      const headers = { 'idempotency-key': `checkout-${id}-${number}` };
      await send('POST /payments', { customer: `user-${id}`, amount: 1999 }, headers);
      await send(`GET /customers/user-${id}/payments`);
    },
  }),
  define('transfer', ATOMIC, {
    createServers: withPostgres(`
      create table accounts (id serial primary key, owner text, balance int);
      create table transfers (
        id uuid primary key default gen_random_uuid(), source int, target int, amount int,
        created_at timestamptz default now()
      );
      insert into accounts (owner, balance) values ('Ada', 500), ('Grace', 500);`),
    async round({ send, id, number }) {
      await send('POST /transfers', { from: id, to: 3 - id, amount: 10 * number + id });
      await send('GET /accounts');
    },
  }),
  define('sqlite-transfer', ATOMIC, {
    async round({ send }) {
      await send('POST /transfers', { from: 'ada', to: 'bob', cents: 10 });
      await send('GET /accounts');
    },
  }),
  define('dual-write', ATOMIC, {
    createServers: () => ({ warehouse: http({ 'POST /webhooks/orders': { status: 204 } }) }),
    async round({ send, number }) {
      await send('POST /orders', { sku: `SKU-${number}` });
      await send('GET /orders');
    },
  }),
  define('early-response', ATOMIC, {
    createServers: withMongodb,
    async round({ send, id, number }) {
      await send('POST /articles/42/comments', { author: `user-${id}`, text: `Comment ${number}` });
      await send('GET /articles/42/comments');
    },
  }),
  define('redelivery', ATOMIC, {
    createServers: () => ({ ...withMongodb(), broker: rabbitmq() }),
    worker: 'redelivery-worker',
    setup: createShared('/members', { name: 'Ada' }),
    async round({ send, number, data }) {
      await send('POST /purchases', { memberId: data.id, totalCents: 1200 * number });
      await send(`GET /members/${data.id}`);
    },
  }),
];
