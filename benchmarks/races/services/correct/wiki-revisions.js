// Wiki pages in SQLite. An edit names the revision that it is based on, and is refused if the page
// has a newer one. Revisions are never changed.
import Database from 'better-sqlite3';

import { createApp, listen } from '../lib/fastify.js';

const db = new Database('wiki.db');
db.pragma('synchronous = extra');
db.exec(`create table if not exists revisions (
  slug text, revision integer, author text, text text, primary key (slug, revision)
)`);

const selectLatest = db.prepare('select * from revisions where slug = ? order by revision desc');
const selectHistory = db.prepare(
  'select revision, author from revisions where slug = ? order by 1',
);
const insert = db.prepare('insert into revisions values (@slug, @revision, @author, @text)');

const edit = db.transaction((slug, { base, author, text }) => {
  if ((selectLatest.get(slug)?.revision ?? 0) !== base) return null;
  const page = { slug, revision: base + 1, author, text };
  insert.run(page);
  return page;
});

const app = createApp();
app.get('/pages/:slug', async ({ params }, reply) => {
  return selectLatest.get(params.slug) ?? reply.code(404).send({ error: 'no such page' });
});
app.put('/pages/:slug', async ({ params, body }, reply) => {
  const page = edit.immediate(params.slug, body);
  return page ?? reply.code(409).send({ error: 'the page has a newer revision' });
});
app.get('/pages/:slug/history', async ({ params }) => selectHistory.all(params.slug));
await listen(app);
