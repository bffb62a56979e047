import { setTimeout as sleep } from 'node:timers/promises';

import { query } from './db.js';

async function charge(order) {
  const response = await fetch(`${process.env.PAYMENTS_URL}/v1/charges`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ orderId: order.id, cents: order.cents }),
    signal: AbortSignal.timeout(3000),
  });
  await response.text();
  if (!response.ok) throw new Error(`the payment API responded ${response.status}`);
}

for (;;) {
  try {
    for (const order of await query('select * from orders where not paid order by id')) {
      await charge(order);
      await query('update orders set paid = true where id = $1', order.id);
    }
  } catch (error) {
    console.error(`retrying in a second: ${error.message}`);
  }
  await sleep(1000);
}
