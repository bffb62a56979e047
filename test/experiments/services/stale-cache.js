// Products behind a cache. The bug: a slow read stores the old product after an update has
// invalidated it. The fix puts the version into the key, so that no entry ever becomes stale.
import { randomUUID } from 'node:crypto';

import { connectMongodb, connectRedis } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const products = (await connectMongodb()).collection('products');
const redis = connectRedis();

const getKey = (id, version) => (IS_BUGGY ? `product:${id}` : `product:${id}:v${version}`);

serve({
  async 'POST /products'({ body: { name, priceCents } }) {
    const id = randomUUID();
    await products.insertOne({ _id: id, name, priceCents, version: 1, updatedAt: new Date() });
    return [201, { id }];
  },
  async 'GET /products/:id'({ params: { id } }) {
    const head = IS_BUGGY
      ? null
      : await products.findOne({ _id: id }, { projection: { version: 1 } });
    const cached = await redis.get(getKey(id, head?.version));
    if (cached !== null) return [200, JSON.parse(cached)];
    const product = await products.findOne({ _id: id });
    if (product === null) return [404, { error: 'no such product' }];
    await redis.set(getKey(id, product.version), JSON.stringify(product), 'EX', 3600);
    return [200, product];
  },
  async 'PATCH /products/:id'({ params: { id }, body: { priceCents } }) {
    const { matchedCount } = await products.updateOne(
      { _id: id },
      { $set: { priceCents, updatedAt: new Date() }, $inc: { version: 1 } },
    );
    if (matchedCount === 0) return [404, { error: 'no such product' }];
    if (IS_BUGGY) await redis.del(getKey(id));
    return [200, { id, priceCents }];
  },
});
