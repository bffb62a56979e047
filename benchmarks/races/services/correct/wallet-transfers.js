// Transfers between wallets. A transaction locks both wallets in the order of their ids, and the
// sender's reference makes a repeated request return the first result.
import { createApp, listen } from '../lib/fastify.js';
import { db } from '../lib/knex.js';

async function transfer(transaction, { reference, sender, recipient, amount }) {
  const ids = [sender, recipient];
  const wallets = await transaction('wallets').whereIn('id', ids).orderBy('id').forUpdate();
  if (wallets.length < 2) return [404, { error: 'no such wallet' }];
  const earlier = await transaction('transfers').where({ sender, reference }).first();
  if (earlier) return [200, earlier];
  if (wallets.find(({ id }) => id === sender).balance < amount)
    return [409, { error: 'the balance is too low' }];
  await transaction('wallets').where({ id: sender }).decrement('balance', amount);
  await transaction('wallets').where({ id: recipient }).increment('balance', amount);
  const row = { reference, sender, recipient, amount };
  return [201, (await transaction('transfers').insert(row, '*'))[0]];
}

const app = createApp();
app.post('/transfers', async ({ body }, reply) => {
  if (!(body.amount > 0)) return reply.code(400).send({ error: 'the amount must be positive' });
  const [status, result] = await db.transaction((transaction) => transfer(transaction, body));
  return reply.code(status).send(result);
});
app.get('/wallets/:id', async ({ params: { id } }, reply) => {
  const wallet = await db('wallets').where({ id }).first();
  return wallet ?? reply.code(404).send({ error: 'no such wallet' });
});
app.get('/wallets/:id/transfers', ({ params: { id } }) =>
  db('transfers').where({ sender: id }).orWhere({ recipient: id }).orderBy('id', 'desc').limit(20),
);
await listen(app);
