import express from 'express';

const orders = [];
const app = express().use(express.json());
app.use(({ headers }, response, next) =>
  headers.authorization?.startsWith('Bearer token-of-') ? next() : response.sendStatus(401),
);
app.get('/v1/orders', (request, response) => response.json(orders));
app.post('/v1/orders', ({ body: { productId } }, response) => {
  if (!/^product-/.test(productId)) return void response.sendStatus(422);
  orders.push({ id: orders.length + 1, productId });
  response.status(201).json(orders.at(-1));
});
// The gateway does not expose this route.
app.post('/audits', (request, response) => response.status(201).json({ count: orders.length }));
app.listen(3000);
