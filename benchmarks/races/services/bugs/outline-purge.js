// A wiki with a trash. A periodic task deletes the documents that have been there for too long.
import cron from 'node-cron';
import { DataTypes, Op } from 'sequelize';

import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY, logError } from '../lib/process.js';
import { sequelize } from '../lib/sequelize.js';

/** Weeks in production. A run lasts a few seconds. */
const RETENTION_MS = 500;

const Document = sequelize.define(
  'document',
  { title: DataTypes.TEXT, deletedAt: DataTypes.DATE },
  { timestamps: false },
);

async function purge() {
  const isExpired = { deletedAt: { [Op.lt]: new Date(Date.now() - RETENTION_MS) } };
  const documents = await Document.findAll({ where: isExpired, limit: 100 });
  if (documents.length === 0) return;
  const id = documents.map((document) => document.id);
  await Document.destroy({ where: IS_BUGGY ? { id } : { id, ...isExpired } });
}
cron.schedule('* * * * * *', () => purge().catch(logError));

async function setDeletedAt(id, deletedAt, response) {
  const [, [document]] = await Document.update({ deletedAt }, { where: { id }, returning: true });
  if (document) response.json(document);
  else response.status(404).json({ error: 'no such document' });
}

const app = createApp();
app.post('/documents', async ({ body }, response) => {
  response.status(201).json(await Document.create({ title: body.title }));
});
app.delete('/documents/:id', ({ params }, response) =>
  setDeletedAt(params.id, new Date(), response),
);
app.post('/documents/:id/restore', ({ params }, response) =>
  setDeletedAt(params.id, null, response),
);
app.get('/documents', async (_request, response) => {
  response.json(await Document.findAll({ where: { deletedAt: null }, order: ['id'] }));
});
listen(app);
