// A workflow starts one child execution for each approver, and waits. The first child to finish
// resumes the parent, whose last step adds a row to a table.
import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY } from '../lib/process.js';
import { connectTypeorm } from '../lib/typeorm.js';

const db = await connectTypeorm({
  executions: { parent_id: 'int', input: 'text', status: 'text' },
  purchases: { execution_id: 'int', item: 'text' },
});

async function resumeParent(transaction, id) {
  const parent = await transaction.findOneBy('executions', { id });
  if (parent.status !== 'waiting') return;
  const where = IS_BUGGY ? { id } : { id, status: 'waiting' };
  const { affected } = await transaction.update('executions', where, { status: 'running' });
  if (affected === 0) return;
  await transaction.insert('purchases', { execution_id: id, item: parent.input });
  await transaction.update('executions', id, { status: 'success' });
}

const app = createApp();
app.post('/executions', async ({ body: { item, approvers } }, response) => {
  const execution = await db.transaction(async (transaction) => {
    const { id } = await transaction.save('executions', { input: item, status: 'waiting' });
    const rows = approvers.map((input) => ({ parent_id: id, input, status: 'waiting' }));
    const children = await transaction.save('executions', rows);
    return { id, children: children.map((child) => child.id) };
  });
  response.status(201).json(execution);
});
app.post('/waiting/:id', async ({ params: { id } }, response) => {
  const wasWaiting = await db.transaction(async (transaction) => {
    const where = { id, status: 'waiting' };
    const { affected } = await transaction.update('executions', where, { status: 'success' });
    if (affected === 0) return false;
    const child = await transaction.findOneBy('executions', { id });
    if (child.parent_id !== null) await resumeParent(transaction, child.parent_id);
    return true;
  });
  if (wasWaiting) response.json({ status: 'success' });
  else response.status(409).json({ error: 'the execution is not waiting' });
});
app.get('/purchases', async (_request, response) => {
  response.json(await db.find('purchases', { order: { id: 'ASC' } }));
});
listen(app);
