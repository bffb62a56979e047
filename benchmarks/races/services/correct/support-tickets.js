// A help desk. An agent claims the oldest open ticket, and loses it again after a while without a
// resolution. A transaction keeps each ticket and the dashboard's counters in step.
import mongoose from 'mongoose';

import { createApp, listen } from '../lib/express.js';
import { MONGODB_OPTIONS, MONGODB_URL } from '../lib/mongodb.js';
import { repeat } from '../lib/process.js';

const CLAIM_TTL_MS = 3000;

const define = (name, fields) => mongoose.model(name, new mongoose.Schema(fields));
const Ticket = define('Ticket', { subject: String, status: String, agent: String, dueAt: Number });
const Counter = define('Counter', { _id: String, created: Number, resolved: Number });
await mongoose.connect(MONGODB_URL, MONGODB_OPTIONS);
await Promise.all([Ticket.init(), Counter.init()]);
await Counter.updateOne({ _id: 'all' }, { $inc: { created: 0, resolved: 0 } }, { upsert: true });

const present = ({ id, subject, status, agent }) => ({ id, subject, status, agent });
const count = (name, session) =>
  Counter.updateOne({ _id: 'all' }, { $inc: { [name]: 1 } }, { session });

repeat(1000, () =>
  Ticket.updateMany(
    { status: 'claimed', dueAt: { $lt: Date.now() } },
    { status: 'open', agent: null },
  ),
);

const app = createApp();
app.post('/tickets', async ({ body: { subject } }, response) => {
  const [ticket] = await mongoose.connection.transaction(async (session) => {
    await count('created', session);
    return Ticket.create([{ subject, status: 'open', agent: null }], { session });
  });
  response.status(201).json(present(ticket));
});
app.post('/claims', async ({ body: { agent } }, response) => {
  const ticket = await Ticket.findOneAndUpdate(
    { status: 'open' },
    { status: 'claimed', agent, dueAt: Date.now() + CLAIM_TTL_MS },
    { sort: { _id: 1 }, returnDocument: 'after' },
  );
  if (ticket) response.json(present(ticket));
  else response.status(404).json({ error: 'no ticket is open' });
});
app.post('/tickets/:id/resolve', async ({ params, body: { agent } }, response) => {
  const ticket = await mongoose.connection.transaction(async (session) => {
    const resolved = await Ticket.findOneAndUpdate(
      { _id: params.id, status: 'claimed', agent },
      { status: 'resolved' },
      { session, returnDocument: 'after' },
    );
    if (resolved) await count('resolved', session);
    return resolved;
  });
  if (ticket) response.json(present(ticket));
  else response.status(409).json({ error: 'you have not claimed the ticket' });
});
app.get('/dashboard', async (_request, response) => {
  const { created, resolved } = await Counter.findById('all');
  response.json({ created, resolved });
});
listen(app);
