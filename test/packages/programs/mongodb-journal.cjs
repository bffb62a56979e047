// Inserts one document at 1 s and one at 30 s, and lists both at 60 s.
const { MongoClient } = require('mongodb');

const url = 'mongodb://db/test?w=majority&journal=true&retryWrites=false';

function runAt(timeMs, work) {
  setTimeout(async () => {
    const client = new MongoClient(url);
    console.log(await work(client.db().collection('values')).catch(() => 'failed'));
    await client.close();
  }, timeMs);
}

runAt(1_000, async (values) => (await values.insertOne({ _id: 'first' })).insertedId);
runAt(30_000, async (values) => (await values.insertOne({ _id: 'second' })).insertedId);
runAt(60_000, async (values) => (await values.distinct('_id')).sort().join());
