// A CMS. Opening a widget's editor notes in the session that its field may search for pages.
import { MongoClient } from 'mongodb';

import { createApp, listen } from '../lib/express.js';
import { MONGODB_OPTIONS, MONGODB_URL } from '../lib/mongodb.js';
import { IS_BUGGY } from '../lib/process.js';

const db = (await MongoClient.connect(MONGODB_URL, MONGODB_OPTIONS)).db();
const sessions = db.collection('sessions');
const pages = db.collection('pages');

async function loadSession(request, _response, next) {
  const _id = request.headers['x-session'];
  request.session = (await sessions.findOne({ _id })) ?? { _id, fields: [] };
  next();
}

async function allowField({ _id, fields }, field) {
  if (fields.includes(field)) return;
  const update = IS_BUGGY
    ? { $set: { fields: [...fields, field] } }
    : { $addToSet: { fields: field } };
  await sessions.updateOne({ _id }, update, { upsert: true });
}

const app = createApp().use(loadSession);
app.post('/widgets/:type/editor', async ({ params: { type }, session }, response) => {
  const field = `${type}-page`;
  await allowField(session, field);
  response.json({ type, field });
});
app.get('/fields/:field/choices', async ({ params: { field }, session }, response) => {
  if (!session.fields.includes(field))
    return response.status(403).json({ error: 'no editor with this field is open' });
  const choices = await pages.find().sort({ title: 1 }).toArray();
  response.json(choices.map(({ title }) => title));
});
listen(app);
