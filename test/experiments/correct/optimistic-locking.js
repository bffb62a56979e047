// Wiki pages. An edit names the version that it is based on, and gets 409 if that is outdated.
import { randomUUID } from 'node:crypto';

import { connectMongodb } from '../services/lib/connections.js';
import { serve } from '../services/lib/serve.js';

const pages = (await connectMongodb()).collection('pages');

serve({
  async 'POST /pages'({ body }) {
    const page = { _id: randomUUID(), text: body.text, version: 1, updatedAt: new Date() };
    await pages.insertOne(page);
    return [201, { id: page._id }];
  },
  async 'GET /pages/:id'({ params }) {
    const page = await pages.findOne({ _id: params.id });
    return page ? [200, page] : [404, { error: 'no such page' }];
  },
  async 'PUT /pages/:id'({ params, body: { text, version } }) {
    const page = await pages.findOne({ _id: params.id });
    if (page === null) return [404, { error: 'no such page' }];
    if (page.version !== version) return [409, { error: 'outdated', current: page.version }];
    const changes = { text, version: version + 1, updatedAt: new Date() };
    const { matchedCount } = await pages.updateOne({ _id: params.id, version }, { $set: changes });
    if (matchedCount === 0) return [409, { error: 'another user else has just edited this page' }];
    return [200, { ...page, ...changes }];
  },
});
