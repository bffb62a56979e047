// Exports that a BullMQ worker produces. Clients see each job wait, run and complete.
import { createHash, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

import { requirePackage } from '../services/lib/connections.js';
import { logError, serve } from '../services/lib/serve.js';

const { Queue, Worker } = requirePackage('bullmq');
const connection = { host: 'redis', keepAlive: 5000 };
const queue = new Queue('exports', { connection: { ...connection, commandTimeout: 2000 } });
queue.on('error', logError);

async function render(job) {
  await sleep(200);
  await job.updateProgress(50);
  await sleep(200);
  return { url: `/files/${createHash('sha1').update(job.id).digest('hex')}.${job.data.format}` };
}

const timing = { lockDuration: 3000, stalledInterval: 3000, maxStalledCount: 10 };
new Worker('exports', render, { connection, ...timing }).on('error', logError);

serve({
  async 'POST /exports'({ body: { format } }) {
    const job = await queue.add('export', { format }, { jobId: randomUUID(), attempts: 5 });
    return [202, { id: job.id }];
  },
  async 'GET /exports/:id'({ params: { id } }) {
    const state = await queue.getJobState(id);
    const job = await queue.getJob(id);
    if (job === undefined) return [404, { error: 'no such export' }];
    return [200, { id, state, progress: job.progress, result: job.returnvalue }];
  },
});
