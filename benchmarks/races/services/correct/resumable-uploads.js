// Uploads in chunks, kept in SQLite. A chunk names its offset, and abandoned uploads expire.
import { randomUUID } from 'node:crypto';
import Database from 'better-sqlite3';

import { createApp, listen } from '../lib/fastify.js';
import { repeat } from '../lib/process.js';

const MAX_IDLE_MS = 60_000;

const db = new Database('uploads.db');
db.pragma('journal_mode = wal');
db.pragma('synchronous = full');
db.exec(`
  create table if not exists uploads (id text primary key, size int, received int, touched_ms int);
  create table if not exists chunks (
    upload_id text references uploads on delete cascade, start int, data text,
    primary key (upload_id, start)
  );`);
const run = (sql, ...values) => db.prepare(sql).run(...values);
const findUpload = (id) =>
  db.prepare('select id, size, received from uploads where id = ?').get(id);

repeat(2000, async () =>
  run('delete from uploads where received < size and touched_ms < ?', Date.now() - MAX_IDLE_MS),
);

const append = db.transaction((id, offset, data) => {
  const upload = findUpload(id);
  const received = offset + data.length;
  if (upload?.received !== offset || received > upload.size) return null;
  run('insert into chunks values (?, ?, ?)', id, offset, data);
  run('update uploads set received = ?, touched_ms = ? where id = ?', received, Date.now(), id);
  return { ...upload, received };
});

const app = createApp();
app.post('/uploads', async ({ body: { size } }, reply) => {
  const id = randomUUID();
  run('insert into uploads values (?, ?, 0, ?)', id, size, Date.now());
  return reply.code(201).send({ id, size, received: 0 });
});
app.patch('/uploads/:id', async ({ params, body }, reply) => {
  const upload = append(params.id, body.offset, body.data);
  return upload ?? reply.code(409).send({ error: 'the chunk does not continue an upload' });
});
app.get('/uploads/:id', async ({ params: { id } }, reply) => {
  const upload = findUpload(id);
  if (!upload) return reply.code(404).send({ error: 'no such upload' });
  const chunks = db.prepare('select data from chunks where upload_id = ? order by start').pluck();
  return { ...upload, content: upload.received === upload.size ? chunks.all(id).join('') : null };
});
await listen(app);
