// Invitations by mail. The pg-boss job is created in the transaction of its invitation, and a
// repeated mail has the same Message-ID.
import nodemailer from 'nodemailer';
import { PgBoss } from 'pg-boss';

import { createApp, listen } from '../lib/express.js';
import { createPool, runTransaction } from '../lib/postgres.js';
import { logError } from '../lib/process.js';

const JOB_OPTIONS = { retryLimit: 30, retryDelay: 1, expireInSeconds: 10 };

const pool = createPool();
const adapt = (client) => ({ executeSql: (sql, values) => client.query(sql, values) });
const boss = new PgBoss({ db: adapt(pool), schedule: false, maintenanceIntervalSeconds: 5 });
await boss.on('error', logError).start();
await boss.createQueue('invitations');

const timeouts = { connectionTimeout: 3000, greetingTimeout: 3000, socketTimeout: 3000 };
const mailer = nodemailer.createTransport({
  host: 'mail',
  port: 1025,
  ignoreTLS: true,
  ...timeouts,
});

await boss.work('invitations', { pollingIntervalSeconds: 1 }, async ([{ data }]) => {
  await mailer.sendMail({
    from: 'team@example.com',
    to: data.email,
    subject: 'Join our team',
    text: `Accept at https://example.com/invitations/${data.id}`,
    messageId: `<invitation-${data.id}@example.com>`,
  });
  await pool.query('update invitations set is_sent = true where id = $1', [data.id]);
});

const app = createApp();
app.post('/invitations', async ({ body }, response) => {
  const invitation = await runTransaction(pool, async (client) => {
    const { rows } = await client.query(
      'insert into invitations (email) values ($1) on conflict do nothing returning id, email',
      [body.email],
    );
    if (rows[0]) await boss.send('invitations', rows[0], { ...JOB_OPTIONS, db: adapt(client) });
    return rows[0];
  });
  if (invitation) response.status(201).json(invitation);
  else response.status(409).json({ error: 'this address has an invitation' });
});
app.get('/invitations', async (_request, response) => {
  response.json((await pool.query('select * from invitations order by email')).rows);
});
listen(app);
