// Menus whose rendering is cached. The key contains the version, so no entry is ever invalidated.
import mongoose from 'mongoose';

import { createApp, listen } from '../lib/express.js';
import { MONGODB_OPTIONS, MONGODB_URL } from '../lib/mongodb.js';
import { logError } from '../lib/process.js';
import { connectRedis } from '../lib/redis.js';

const TTL_SECONDS = 60;

const Menu = mongoose.model(
  'Menu',
  new mongoose.Schema({ _id: String, version: Number, dishes: [String] }),
);
await mongoose.connect(MONGODB_URL, MONGODB_OPTIONS);
const redis = connectRedis();

const getKey = ({ id, version }) => `menu:${id}:${version}`;

async function render(id) {
  const menu = await Menu.findById(id);
  const lines = menu.dishes.map((dish, index) => `${index + 1}. ${dish}`);
  const json = JSON.stringify({ version: menu.version, text: lines.join('\n') });
  redis.set(getKey(menu), json, 'EX', TTL_SECONDS).catch(logError);
  return json;
}

const app = createApp();
app.post('/menus/:id/dishes', async ({ params, body }, response) => {
  const update = { $push: { dishes: body.name }, $inc: { version: 1 } };
  const options = { upsert: true, returnDocument: 'after' };
  const { version } = await Menu.findByIdAndUpdate(params.id, update, options);
  response.status(201).json({ version });
});
app.get('/menus/:id', async ({ params }, response) => {
  const current = await Menu.findById(params.id, 'version');
  if (current === null) return response.status(404).json({ error: 'no such menu' });
  const cached = await redis.get(getKey(current)).catch(logError);
  response.type('json').send(cached ?? (await render(params.id)));
});
listen(app);
