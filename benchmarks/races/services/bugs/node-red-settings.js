// An editor's settings, kept in memory and in a JSON file. Each save keeps the old file as a backup.
import { existsSync, readFileSync } from 'node:fs';
import { copyFile, open, rename, writeFile } from 'node:fs/promises';

import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY, logError } from '../lib/process.js';

const FILE = 'settings.json';
const BACKUP = `${FILE}.backup`;

/** Without a file, this is a new installation. A damaged file is replaced by its backup. */
function load() {
  if (!existsSync(FILE)) return {};
  try {
    return JSON.parse(readFileSync(FILE, 'utf8'));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return existsSync(BACKUP) ? JSON.parse(readFileSync(BACKUP, 'utf8')) : {};
  }
}

async function sync(path) {
  const handle = await open(path);
  await handle.sync().finally(() => handle.close());
}

async function save(content) {
  if (existsSync(FILE)) await (IS_BUGGY ? rename : copyFile)(FILE, BACKUP);
  const target = IS_BUGGY ? FILE : `${FILE}.new`;
  await writeFile(target, content);
  await sync(target);
  if (target !== FILE) await rename(target, FILE);
  await sync('.');
}

let settings = load();
let lastSave = Promise.resolve();

const app = createApp();
app.put('/settings/:key', async ({ params: { key }, body: { value } }, response) => {
  const saved = lastSave.then(async () => {
    const next = { ...settings, [key]: value };
    await save(JSON.stringify(next));
    settings = next;
  });
  lastSave = saved.catch(logError);
  await saved;
  response.json({ key, value });
});
app.get('/settings', (_request, response) => response.json(settings));
listen(app);
