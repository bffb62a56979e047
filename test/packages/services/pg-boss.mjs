import { createServer } from 'node:http';

import { PgBoss } from 'pg-boss';

const boss = new PgBoss(process.env.DATABASE_URL);
await boss.start();
await boss.createQueue('mail');
const whoWaits = new Map();
await boss.work('mail', { pollingIntervalSeconds: 0.5 }, async ([job]) => {
  whoWaits.get(job.id)?.(job.data);
});
createServer(async (_, response) => {
  const id = await boss.send('mail', { to: 'ann' });
  const data = await new Promise((done) => whoWaits.set(id, done));
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify(data));
}).listen(3000);
