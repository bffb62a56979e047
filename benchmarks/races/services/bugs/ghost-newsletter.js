// A blog that mails each published post. Jobs wait in memory, and a scan at boot resumes them.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import knex from 'knex';

import { callApi } from '../lib/call-api.js';
import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY, logError } from '../lib/process.js';

const db = knex({
  client: 'better-sqlite3',
  connection: { filename: 'blog.db' },
  useNullAsDefault: true,
});
await db.raw('pragma synchronous = extra');
await db.raw('create table if not exists posts (id text primary key, title text)');
await db.raw('create table if not exists emails (post_id text primary key, status text)');

async function sendEmail(id) {
  const email = () => db('emails').where({ post_id: id });
  await email().update({ status: 'submitting' });
  const { title } = await db('posts').where({ id }).first();
  await callApi('http://mailer/v3/messages', { list: 'members', subject: title }, id);
  await email().update({ status: 'submitted' });
}

let queue = Promise.resolve();
function scheduleEmail(id) {
  queue = queue.then(async () => {
    for (;;) {
      try {
        return await sendEmail(id);
      } catch (error) {
        logError(error);
        await sleep(1000);
      }
    }
  });
}

const unfinished = IS_BUGGY ? ['submitting'] : ['pending', 'submitting'];
(await db('emails').whereIn('status', unfinished).pluck('post_id')).forEach(scheduleEmail);

const app = createApp();
app.post('/posts', async ({ body }, response) => {
  const post = { id: randomUUID(), title: body.title };
  await db.transaction(async (transaction) => {
    await transaction('posts').insert(post);
    await transaction('emails').insert({ post_id: post.id, status: 'pending' });
  });
  scheduleEmail(post.id);
  response.status(201).json({ ...post, email: 'pending' });
});
app.get('/posts', async (_request, response) => {
  const posts = db('posts').join('emails', 'post_id', 'id').orderBy('posts.rowid');
  response.json(await posts.select('id', 'title', 'status as email'));
});
listen(app);
