// A photo library. A job moves each upload to its place in the library.
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, open, readFile, rename, writeFile } from 'node:fs/promises';

import { createQueue, startWorker } from '../lib/bullmq.js';
import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY, logError } from '../lib/process.js';
import { connectTypeorm } from '../lib/typeorm.js';

async function sync(...paths) {
  for (const path of paths) {
    const handle = await open(path);
    await handle.sync().finally(() => handle.close());
  }
}

for (const folder of ['upload', 'library']) await mkdir(folder, { recursive: true });
await sync('.');
const db = await connectTypeorm({
  assets: { name: 'text', path: 'text' },
  moves: { path: 'text' },
});
const queue = createQueue('storage');

async function moveAndUndo({ id, path }, target) {
  await rename(path, target);
  await sync('library', 'upload');
  await db.update('assets', id, { path: target }).catch(async (error) => {
    await rename(target, path);
    throw error;
  });
}

/** Records the move first, so that a later attempt or a download finds the file. */
async function recordAndMove({ id, path }, target) {
  await db.query('insert into moves values ($1, $2) on conflict do nothing', [id, target]);
  if (!existsSync(target)) await rename(path, target);
  await sync('library', 'upload');
  await db.update('assets', id, { path: target });
  await db.delete('moves', id);
}

startWorker('storage', async ({ data: { id } }) => {
  const asset = await db.findOneBy('assets', { id });
  const target = `library/${id}-${asset.name}`;
  if (asset.path !== target) await (IS_BUGGY ? moveAndUndo : recordAndMove)(asset, target);
});

const app = createApp();
app.post('/assets', async ({ body: { name, content } }, response) => {
  const path = `upload/${randomUUID()}`;
  await writeFile(path, content);
  await sync(path, 'upload');
  const { id } = await db.save('assets', { name, path });
  // Without its job, the file stays in the upload folder, and can be downloaded from there.
  queue.add('move', { id }).catch(logError);
  response.status(201).json({ id, name });
});
app.get('/assets/:id/original', async ({ params: { id } }, response) => {
  for (const table of IS_BUGGY ? ['assets'] : ['assets', 'moves', 'assets']) {
    const row = await db.findOneBy(table, { id });
    const content = row && (await readFile(row.path, 'utf8').catch(ignoreMissing));
    if (content) return response.json({ content });
  }
  response.status(404).json({ error: 'no such file' });
});
listen(app);

function ignoreMissing(error) {
  if (error.code !== 'ENOENT') throw error;
}
