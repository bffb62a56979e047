// A shop's collections. After a filter changes, a job works out which products match it.
import { Like } from 'typeorm';

import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY, repeat } from '../lib/process.js';
import { connectTypeorm } from '../lib/typeorm.js';

const db = await connectTypeorm({
  products: { name: 'text' },
  collections: { name: 'text', filter: 'text', position: 'int', products: 'jsonb' },
  jobs: { collection_id: 'int' },
});

async function applyFilter(id) {
  const collection = await db.findOneBy('collections', { id });
  const where = { name: Like(`%${collection.filter}%`) };
  const matches = await db.find('products', { where, order: { id: 'ASC' } });
  collection.products = matches.map(({ name }) => name);
  await db.save('collections', IS_BUGGY ? collection : { id, products: collection.products });
}

async function runJobs() {
  for (const job of await db.find('jobs', { order: { id: 'ASC' } })) {
    await applyFilter(job.collection_id);
    await db.delete('jobs', job.id);
  }
}

function startApi() {
  const app = createApp();
  app.patch('/collections/:id', async ({ params: { id }, body: { filter } }, response) => {
    await db.transaction(async (transaction) => {
      await transaction.update('collections', id, { filter });
      await transaction.insert('jobs', { collection_id: id });
    });
    response.json({ id: Number(id), filter });
  });
  app.post('/collections/:id/move', async ({ params: { id }, body: { position } }, response) => {
    await db.update('collections', id, { position });
    response.json({ id: Number(id), position });
  });
  app.get('/collections', async (_request, response) => {
    response.json(await db.find('collections', { order: { position: 'ASC', id: 'ASC' } }));
  });
  listen(app);
}

if (process.env.ROLE === 'worker') repeat(200, runJobs);
else startApi();
