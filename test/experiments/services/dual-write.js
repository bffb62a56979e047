// Orders that the warehouse must ship. The bug: a fault after the insert loses the webhook.
// The fix stores the webhook in an outbox, in the same transaction as the order.
import { randomUUID } from 'node:crypto';

import { callApi, poll, requirePackage } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const WEBHOOK = 'http://warehouse/webhooks/orders';
const Database = requirePackage('better-sqlite3');
const db = new Database('orders.db');
db.exec(`
  pragma journal_mode = wal;
  pragma synchronous = full;
  create table if not exists orders (id text primary key, sku text, created_at text);
  create table if not exists outbox (id integer primary key, event_id text, payload text);
`);

function insertOrder(order) {
  db.prepare('insert into orders values (:id, :sku, :createdAt)').run(order);
}

const insertWithOutbox = db.transaction((order, event) => {
  insertOrder(order);
  const insert = db.prepare('insert into outbox (event_id, payload) values (?, ?)');
  insert.run(randomUUID(), JSON.stringify(event));
});

serve({
  async 'POST /orders'({ body }) {
    const order = { id: randomUUID(), sku: body.sku, createdAt: new Date().toISOString() };
    const event = { type: 'order.created', order };
    if (IS_BUGGY) {
      insertOrder(order);
      await callApi(WEBHOOK, event);
    } else insertWithOutbox(order, event);
    return [201, order];
  },
  'GET /orders': () => [200, db.prepare('select * from orders order by rowid').all()],
});

if (!IS_BUGGY)
  poll(500, async () => {
    for (const message of db.prepare('select * from outbox order by id').all()) {
      await callApi(WEBHOOK, JSON.parse(message.payload), { 'idempotency-key': message.event_id });
      db.prepare('delete from outbox where id = ?').run(message.id);
    }
  });
