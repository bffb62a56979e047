import { randomUUID, scryptSync } from 'node:crypto';
import express from 'express';

import { query } from './db.js';

const app = express().use(express.json());

app.post('/login', async (request, response) => {
  const { email, password } = request.body;
  const [session] = await query(
    `insert into sessions select $1, email from users where email = $2 and password_hash = $3
     returning token`,
    randomUUID(),
    email,
    scryptSync(password, email, 32).toString('hex'),
  );
  if (session === undefined) return response.sendStatus(401);
  response.json(session);
});

app.use(async (request, response, next) => {
  const token = request.headers.authorization?.replace('Bearer ', '');
  const [session] = await query('select email from sessions where token = $1', token);
  if (session === undefined) return response.sendStatus(401);
  response.locals.email = session.email;
  next();
});

app.post('/orders', async (request, response) => {
  const [order] = await query(
    `with sold as (update products set stock = stock - 1 where name = $2 and stock > 0 returning *)
     insert into orders (email, product, cents) select $1, name, cents from sold returning *`,
    response.locals.email,
    request.body.product,
  );
  if (order === undefined) return response.status(409).json({ error: 'sold out' });
  response.status(201).json(order);
});

app.get('/orders', async (request, response) => {
  response.json(await query('select * from orders where email = $1', response.locals.email));
});

const server = app.listen(3000);
process.once('SIGTERM', () => server.close(() => process.exit()));
