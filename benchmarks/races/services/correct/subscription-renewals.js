// Subscriptions that every replica renews on a schedule. Row locks give each period one invoice.
import cron from 'node-cron';

import { createApp, listen } from '../lib/express.js';
import { db } from '../lib/knex.js';
import { logError } from '../lib/process.js';

/** A month in production. A run lasts a few seconds. */
const PERIOD = `interval '2 seconds'`;
const COLUMNS = ['id', 'customer', 'price_cents', 'is_active'];

function renewDue() {
  return db.transaction(async (transaction) => {
    const due = await transaction('subscriptions')
      .where('is_active', true)
      .where('renews_at', '<=', db.fn.now())
      .forUpdate()
      .skipLocked();
    for (const { id, customer, price_cents, period } of due) {
      await transaction('invoices').insert({ subscription_id: id, period, customer, price_cents });
      await transaction('subscriptions')
        .where({ id })
        .update({ period: period + 1, renews_at: db.raw(`now() + ${PERIOD}`) });
    }
  });
}
cron.schedule('* * * * * *', () => renewDue().catch(logError), { noOverlap: true });

const app = createApp();
app.post('/subscriptions', async ({ body: { customer, price_cents } }, response) => {
  const [row] = await db('subscriptions').insert({ customer, price_cents }, COLUMNS);
  response.status(201).json(row);
});
app.post('/subscriptions/:id/cancel', async ({ params: { id } }, response) => {
  const [row] = await db('subscriptions').where({ id }).update({ is_active: false }, COLUMNS);
  if (row) response.json(row);
  else response.status(404).json({ error: 'no such subscription' });
});
app.get('/customers/:customer/invoices', async ({ params: { customer } }, response) => {
  response.json(await db('invoices').where({ customer }).orderBy(['subscription_id', 'period']));
});
listen(app);
