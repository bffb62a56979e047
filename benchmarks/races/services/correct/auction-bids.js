// Auctions. One conditional update accepts a bid and extends the deadline, and every replica closes
// the auctions whose time is up.
import { randomUUID } from 'node:crypto';
import { MongoClient } from 'mongodb';

import { createApp, listen } from '../lib/express.js';
import { MONGODB_OPTIONS, MONGODB_URL } from '../lib/mongodb.js';
import { repeat } from '../lib/process.js';

const DURATION_MS = 3000;
const EXTENSION_MS = 1500;

const client = await MongoClient.connect(MONGODB_URL, MONGODB_OPTIONS);
const auctions = client.db().collection('auctions');

const present = ({ _id, item, status, price, leader }) => ({
  id: _id,
  item,
  status,
  price,
  leader,
});

repeat(500, () =>
  auctions.updateMany(
    { status: 'open', endsAt: { $lte: Date.now() } },
    { $set: { status: 'closed' } },
  ),
);

const app = createApp();
app.post('/auctions', async ({ body: { item, price } }, response) => {
  const endsAt = Date.now() + DURATION_MS;
  const auction = { _id: randomUUID(), item, status: 'open', price, leader: null, endsAt };
  await auctions.insertOne(auction);
  response.status(201).json(present(auction));
});
app.post('/auctions/:id/bids', async ({ params, body: { bidder, amount } }, response) => {
  const auction = await auctions.findOneAndUpdate(
    { _id: params.id, status: 'open', price: { $lt: amount } },
    { $set: { price: amount, leader: bidder }, $max: { endsAt: Date.now() + EXTENSION_MS } },
    { returnDocument: 'after' },
  );
  if (auction) response.json(present(auction));
  else response.status(409).json({ error: 'the bid is too low or too late' });
});
app.get('/auctions', async (_request, response) => {
  const open = await auctions.find({ status: 'open' }).sort({ item: 1 }).toArray();
  response.json(open.map(present));
});
app.get('/auctions/:id', async ({ params }, response) => {
  const auction = await auctions.findOne({ _id: params.id });
  if (auction) response.json(present(auction));
  else response.status(404).json({ error: 'no such auction' });
});
listen(app);
