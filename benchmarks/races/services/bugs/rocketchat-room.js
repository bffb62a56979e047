// A live chat. The widget asks for the visitor's open room, which is created on demand.
import { randomUUID } from 'node:crypto';
import { MongoClient } from 'mongodb';

import { createApp, listen } from '../lib/express.js';
import { MONGODB_OPTIONS, MONGODB_URL } from '../lib/mongodb.js';
import { IS_BUGGY } from '../lib/process.js';

const DUPLICATE_KEY = 11000;

const rooms = (await MongoClient.connect(MONGODB_URL, MONGODB_OPTIONS)).db().collection('rooms');
const onlyOneOpen = { unique: true, partialFilterExpression: { isOpen: true } };
await rooms.createIndex({ visitor: 1 }, IS_BUGGY ? {} : onlyOneOpen);

async function findOrOpenRoom(visitor) {
  const existing = await rooms.findOne({ visitor, isOpen: true });
  if (existing) return existing;
  const room = { _id: randomUUID(), visitor, isOpen: true, messages: [] };
  try {
    await rooms.insertOne(room);
    return room;
  } catch (error) {
    if (error.code !== DUPLICATE_KEY) throw error;
    return findOrOpenRoom(visitor);
  }
}

async function updateOpenRoom(_id, update, response) {
  const options = { returnDocument: 'after' };
  const room = await rooms.findOneAndUpdate({ _id, isOpen: true }, update, options);
  if (room) response.json(room);
  else response.status(409).json({ error: 'the room is not open' });
}

const app = createApp();
app.get('/livechat/room', async ({ query }, response) => {
  response.json(await findOrOpenRoom(query.visitor));
});
app.post('/livechat/rooms/:id/messages', ({ params, body }, response) =>
  updateOpenRoom(params.id, { $push: { messages: body.text } }, response),
);
app.post('/livechat/rooms/:id/close', ({ params }, response) =>
  updateOpenRoom(params.id, { $set: { isOpen: false } }, response),
);
app.get('/livechat/rooms', async ({ query }, response) => {
  response.json(await rooms.find({ visitor: query.visitor }).toArray());
});
listen(app);
