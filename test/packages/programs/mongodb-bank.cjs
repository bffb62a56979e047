// A correct service on a replica set: transfers in transactions, and counters with causal reads.
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');
const { MongoClient } = require('mongodb');

const client = new MongoClient('mongodb://db1,db2,db3/bank?replicaSet=rs0', {
  readConcernLevel: 'majority',
  connectTimeoutMS: 2000,
  socketTimeoutMS: 4000,
  serverSelectionTimeoutMS: 5000,
});
const [accounts, transfers, counters] = ['accounts', 'transfers', 'counters'].map((name) =>
  client.db().collection(name),
);

const routes = {
  // Not withTransaction(), which retries for as long as an abandoned transaction holds a document.
  async '/transfers'(session, { id, from, to }) {
    session.startTransaction();
    await transfers.insertOne({ _id: id }, { session });
    await accounts.updateOne({ _id: from }, { $inc: { balance: -1 } }, { session, upsert: true });
    await accounts.updateOne({ _id: to }, { $inc: { balance: 1 } }, { session, upsert: true });
    await session.commitTransaction();
  },
  async '/counters'(session, { id }) {
    const options = { session, upsert: true, returnDocument: 'after' };
    const written = await counters.findOneAndUpdate({ _id: id }, { $inc: { n: 1 } }, options);
    const read = await counters.findOne(
      { _id: id },
      { session, readPreference: 'secondaryPreferred' },
    );
    return { written: written.n, read: read?.n ?? 0 };
  },
};

const server = createServer(async (request, response) => {
  response.setHeader('content-type', 'application/json').setHeader('connection', 'close');
  try {
    const body = await json(request);
    // If the driver's own first attempt to connect fails, it stays closed.
    await client.connect();
    const result = await client.withSession((session) => routes[request.url](session, body));
    response.end(JSON.stringify(result ?? {}));
  } catch (error) {
    response.writeHead(503).end(JSON.stringify({ error: error.message }));
  }
}).listen(3000);

process.once('SIGTERM', () => server.close(() => process.exit()));
