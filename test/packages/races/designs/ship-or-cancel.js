// The client ships one order and cancels another. The bug: an order can be both.
import { app, IS_BUGGY, redis } from './support.js';

// Its own line would say nothing in a report.
const send = (...command) => redis.call(...command);

async function close(id, result) {
  if (!IS_BUGGY) return (await send('HSETNX', `order:${id}`, 'result', result)) === 1;
  if ((await send('HGET', `order:${id}`, 'result')) !== null) return false;
  await send('HSET', `order:${id}`, 'result', result);
  return true;
}

app.post('/orders', async (req, res) => {
  const id = crypto.randomUUID();
  await send('HSET', `order:${id}`, 'item', req.body.item);
  res.status(201).json({ id });
});
app.post('/orders/:id/shipment', async (req, res) =>
  res.sendStatus((await close(req.params.id, 'shipped')) ? 200 : 409),
);
app.post('/orders/:id/cancellation', async (req, res) =>
  res.sendStatus((await close(req.params.id, 'cancelled')) ? 200 : 409),
);
