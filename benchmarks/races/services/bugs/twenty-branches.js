// A CRM workflow with two parallel steps. Each is a job, and stores its result in the run.
import { createQueue, startWorker } from '../lib/bullmq.js';
import { callApi } from '../lib/call-api.js';
import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY, logError, repeat } from '../lib/process.js';
import { connectRedis, withLock } from '../lib/redis.js';
import { connectTypeorm } from '../lib/typeorm.js';

const STEPS = ['profile', 'news'];

const db = await connectTypeorm({ runs: { company: 'text', results: 'jsonb', is_queued: 'bool' } });

function startApi() {
  const queue = createQueue('steps');
  async function enqueue({ id }) {
    const createJob = (name) => ({ name, data: { id }, opts: { jobId: `${name}-${id}` } });
    await queue.addBulk(STEPS.map(createJob));
    await db.update('runs', id, { is_queued: true });
  }
  repeat(3000, async () => {
    for (const run of await db.findBy('runs', { is_queued: false })) await enqueue(run);
  });

  const present = ({ id, company, results }) => {
    const status = STEPS.every((step) => step in results) ? 'completed' : 'running';
    return { id, company, status, results };
  };
  const app = createApp();
  app.post('/runs', async ({ body }, response) => {
    const run = await db.save('runs', { company: body.company, results: {}, is_queued: false });
    enqueue(run).catch(logError);
    response.status(202).json(present(run));
  });
  app.get('/runs', async (_request, response) => {
    response.json((await db.find('runs', { order: { id: 'ASC' } })).map(present));
  });
  listen(app);
}

function startStepWorker() {
  const redis = connectRedis();
  startWorker('steps', async ({ name, data: { id } }) => {
    const run = await db.findOneBy('runs', { id });
    if (name in run.results) return;
    const result = await callApi(`http://directory/${name}/${run.company}`);
    const store = ({ results }) =>
      db.update('runs', id, { results: { ...results, [name]: result } });
    if (IS_BUGGY) await store(run);
    else await withLock(redis, `lock:${id}`, async () => store(await db.findOneBy('runs', { id })));
  });
}

if (process.env.ROLE === 'worker') startStepWorker();
else startApi();
