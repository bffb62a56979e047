// Expenses with CSV exports. An export's row is the record of the work and its BullMQ job is only a
// signal, so a sweep can queue it again. The first worker to finish stores the file.
import { createQueue, startWorker } from '../lib/bullmq.js';
import { createApp, listen } from '../lib/express.js';
import { createPool } from '../lib/postgres.js';
import { logError, repeat } from '../lib/process.js';

const pool = createPool();
const query = async (text, ...values) => (await pool.query(text, values)).rows;
const queue = createQueue('exports');
const enqueue = ({ id }) =>
  queue.add('export', { id }, { jobId: `export-${id}`, removeOnFail: true });

async function runExport({ data: { id } }) {
  const expenses = await query(
    `select purpose, cents from expenses join exports using (employee)
     where exports.id = $1 order by expenses.id`,
    id,
  );
  const lines = expenses.map(({ purpose, cents }) => `"${purpose.replaceAll('"', '""')}",${cents}`);
  await query(
    `update exports set status = 'done', csv = $2 where id = $1 and status = 'pending'`,
    id,
    ['purpose,cents', ...lines].join('\n'),
  );
}

function startApi() {
  const app = createApp();
  app.post('/expenses', async ({ body: { employee, purpose, cents } }, response) => {
    const insert =
      'insert into expenses (employee, purpose, cents) values ($1, $2, $3) returning *';
    response.status(201).json((await query(insert, employee, purpose, cents))[0]);
  });
  app.post('/exports', async ({ body: { employee } }, response) => {
    const [row] = await query('insert into exports (employee) values ($1) returning *', employee);
    enqueue(row).catch(logError);
    response.status(202).json(row);
  });
  app.get('/exports/:id', async ({ params }, response) => {
    const [row] = await query('select * from exports where id = $1', params.id);
    if (row) response.json(row);
    else response.status(404).json({ error: 'no such export' });
  });
  listen(app);
}

if (process.env.ROLE === 'worker') {
  startWorker('exports', runExport);
  repeat(3000, async () => {
    for (const row of await query(`select id from exports where status = 'pending'`))
      await enqueue(row);
  });
} else startApi();
