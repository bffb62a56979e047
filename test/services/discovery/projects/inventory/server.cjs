// Express 5 with SQLite: a seeded user, a cookie, a rate limit, and a table that was never created.
const Database = require('better-sqlite3');
const express = require('express');

const db = new Database(':memory:');
db.exec(`
  create table products (id integer primary key, sku text not null unique, stock integer not null);
  create table carts (product_id integer not null references products);
  create table orders (id integer primary key, is_cancelled integer default 0);
`);
const { email, password } = require('./seed.cjs');
const searchTimes = [];

const app = express().use(express.json());
app.post('/login', ({ body }, response) => {
  if (body.email !== email || body.password !== password) return response.sendStatus(401);
  response.cookie('session', 'abc').json({});
});
app.use((request, response, next) =>
  request.headers.cookie === 'session=abc' ? next() : response.sendStatus(401),
);
app.post('/checkout', (request, response) => {
  if (db.prepare('delete from carts').run().changes === 0)
    return response.status(409).json({ message: 'The cart is empty' });
  response.status(201).json({});
});
app.post('/cart', ({ body }, response) => {
  db.prepare('insert into carts values (?)').run(body.productId);
  response.json({});
});
app.post('/products', ({ body }, response) => {
  db.prepare('insert into products (sku, stock) values (?, ?)').run(body.sku, body.stock);
  response.sendStatus(201);
});
app.get('/products', (request, response) =>
  response.json({ data: db.prepare('select * from products').all() }),
);
app.patch('/products/:id', ({ body, params }, response) => {
  const { sku, stock } = {
    ...db.prepare('select * from products where id = ?').get(params.id),
    ...body,
  };
  db.prepare('update products set sku = ?, stock = ? where id = ?').run(sku, stock, params.id);
  response.json({});
});
app.post('/orders', (request, response) =>
  response.json(db.prepare('insert into orders default values returning id').get()),
);
app.post('/orders/:id/cancel', ({ params }, response) => {
  const { changes } = db
    .prepare('update orders set is_cancelled = 1 where id = ? and not is_cancelled')
    .run(params.id);
  response.sendStatus(changes === 1 ? 200 : 409);
});
app.patch('/settings', ({ body }, response) => response.json({ ...body }));
app.get('/reviews', (request, response) =>
  response.json(db.prepare('select * from reviews').all()),
);
app.get('/search', (request, response) => {
  if (searchTimes.push(Date.now()) > Number(process.env.RATE_LIMIT_MAX))
    return response.sendStatus(429);
  response.status(request.query.q ? 200 : 400).json([]);
});
app.use((error, request, response, next) =>
  response.headersSent ? next(error) : response.sendStatus(500),
);
app.listen(3000);
