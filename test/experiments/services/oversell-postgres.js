// A shop with a large stock. The bug: two orders can both pass the check for the last item.
import { connectPostgres, requirePackage, runTransaction } from './lib/connections.js';
import { IS_BUGGY, listen, logError } from './lib/serve.js';

const express = requirePackage('express');
const pool = connectPostgres();
const app = express().use(express.json());

app.get('/products/:id', async (request, response) => {
  const { rows } = await pool.query('select * from products where id = $1', [request.params.id]);
  if (rows.length === 0) response.status(404).json({ error: 'no such product' });
  else response.json(rows[0]);
});

app.post('/orders', async (request, response) => {
  const { productId, quantity } = request.body;
  const order = await runTransaction(pool, async (client) => {
    const lock = IS_BUGGY ? '' : ' for update';
    const found = await client.query(`select * from products where id = $1${lock}`, [productId]);
    const [product] = found.rows;
    if (product === undefined || product.stock < quantity) return null;
    await client.query('update products set stock = stock - $2 where id = $1', [
      productId,
      quantity,
    ]);
    const { rows } = await client.query(
      'insert into orders (product_id, quantity, total_cents) values ($1, $2, $3) returning *',
      [productId, quantity, quantity * product.price_cents],
    );
    return rows[0];
  });
  if (order === null) response.status(409).json({ error: 'out of stock' });
  else response.status(201).json(order);
});

app.use((error, _request, response, _next) => {
  logError(error);
  response.status(503).json({ error: 'service unavailable' });
});

listen(app);
