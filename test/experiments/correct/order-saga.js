// An order reserves an item and authorizes a payment. If a step fails, the order stays on record
// as failed, and a background task undoes both steps.
import { randomUUID } from 'node:crypto';

import { callApi, connectMongodb, poll } from '../services/lib/connections.js';
import { logError, serve } from '../services/lib/serve.js';

const db = await connectMongodb();
const [orders, products] = [db.collection('orders'), db.collection('products')];

const setStatus = async (_id, from, status) =>
  (await orders.updateOne({ _id, status: from }, { $set: { status } })).matchedCount === 1;

async function fulfil({ _id, productId }) {
  const isAvailable = { _id: productId, stock: { $gt: 0 }, cancelled: { $ne: _id } };
  const held = await products.updateOne(isAvailable, {
    $inc: { stock: -1 },
    $push: { holds: _id },
  });
  if (held.matchedCount === 0) return false;
  await callApi(
    'http://payments/v1/authorizations',
    { reference: _id },
    { 'idempotency-key': _id },
  );
  return setStatus(_id, 'pending', 'confirmed');
}

async function compensate({ _id, productId }) {
  // The provider and the list `cancelled` also reject a step that arrives after its compensation.
  await callApi(
    'http://payments/v1/voids',
    { reference: _id },
    { 'idempotency-key': `void-${_id}` },
  );
  await products.updateOne({ _id: productId }, { $addToSet: { cancelled: _id } });
  const release = { $inc: { stock: 1 }, $pull: { holds: _id } };
  await products.updateOne({ _id: productId, holds: _id }, release);
  await setStatus(_id, 'cancelling', 'failed');
}

serve({
  async 'POST /products'({ body }) {
    const product = { _id: randomUUID(), stock: body.stock, holds: [], cancelled: [] };
    return [201, { id: (await products.insertOne(product)).insertedId }];
  },
  async 'GET /products/:id'({ params }) {
    return [200, await products.findOne({ _id: params.id }, { projection: { stock: 1 } })];
  },
  async 'POST /orders'({ body: { productId } }) {
    const order = { _id: randomUUID(), productId, status: 'pending', createdAt: new Date() };
    await orders.insertOne(order);
    if (await fulfil(order).catch(logError)) return [201, { id: order._id }];
    const isCancelled = await setStatus(order._id, 'pending', 'cancelling');
    if (!isCancelled) throw new Error(`the outcome of order ${order._id} is unknown`);
    return [409, { error: 'the order failed', id: order._id }];
  },
  'GET /orders': async () => [200, await orders.find().toArray()],
});

poll(1000, async () => {
  const abandoned = { status: 'pending', createdAt: { $lt: new Date(Date.now() - 3000) } };
  await orders.updateMany(abandoned, { $set: { status: 'cancelling' } });
  for (const order of await orders.find({ status: 'cancelling' }).toArray())
    await compensate(order);
});
