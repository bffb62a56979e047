// A shop's checkout, which the buyer and the payment provider's webhook both start. It stores the
// cart's tax, checks the payment, and creates the order. A checkout that fails removes the tax.
import { callApi } from '../lib/call-api.js';
import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY } from '../lib/process.js';
import { connectTypeorm } from '../lib/typeorm.js';

const db = await connectTypeorm({
  carts: { subtotal: 'int' },
  tax_lines: { cart_id: 'int', amount: 'int' },
  orders: { cart_id: 'int' },
});

const ADD_TAX = `insert into tax_lines (cart_id, amount)
  select id, subtotal / 5 from carts where id = $1 on conflict do nothing`;

const withCartLock = (id, work) =>
  db.transaction(async (transaction) => {
    await transaction.query('select from carts where id = $1 for no key update', [id]);
    return work(transaction, await transaction.existsBy('orders', { cart_id: id }));
  });

/** Returns false if the cart already has an order. */
async function completeCart(id) {
  if (await db.existsBy('orders', { cart_id: id })) return false;
  await db.query(ADD_TAX, [id]);
  let isCreated = false;
  try {
    const { status } = await callApi(`http://payments/intents/${id}`);
    if (status !== 'authorized') throw new Error(`the payment is ${status}`);
    isCreated = await withCartLock(id, async (transaction, hasOrder) => {
      if (hasOrder) return false;
      // Another checkout may have failed in the meantime.
      if (!IS_BUGGY) await transaction.query(ADD_TAX, [id]);
      await transaction.insert('orders', { cart_id: id });
      return true;
    });
    return isCreated;
  } finally {
    if (!isCreated)
      await withCartLock(id, async (transaction, hasOrder) => {
        if (IS_BUGGY || !hasOrder) await transaction.delete('tax_lines', { cart_id: id });
      });
  }
}

const app = createApp();
app.post('/carts', async ({ body: { subtotal } }, response) => {
  response.status(201).json(await db.save('carts', { subtotal }));
});
app.post('/carts/:id/complete', async ({ params: { id } }, response) => {
  if (await completeCart(id)) response.json({ status: 'completed' });
  else response.status(409).json({ error: 'the cart is already completed' });
});
app.post('/hooks/payment', async ({ body: { cartId } }, response) => {
  await completeCart(cartId);
  response.json({ received: true });
});
app.get('/carts/:id/order', async ({ params: { id } }, response) => {
  if (!(await db.existsBy('orders', { cart_id: id })))
    return response.status(404).json({ error: 'no such order' });
  const { subtotal } = await db.findOneBy('carts', { id });
  const tax = (await db.findOneBy('tax_lines', { cart_id: id }))?.amount ?? 0;
  response.json({ subtotal, tax, total: subtotal + tax });
});
listen(app);
