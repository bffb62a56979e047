// Watches a collection while the test cuts the primary off between 2 s and 25 s.
const { setTimeout: sleep } = require('node:timers/promises');
const { MongoClient } = require('mongodb');

async function main() {
  const client = await MongoClient.connect('mongodb://db1,db2,db3/test');
  const items = client.db().collection('items');
  items.watch().on('change', ({ documentKey }) => console.log(`event ${documentKey._id}`));
  await sleep(1_000);
  await items.insertOne({ _id: 'before' });
  await sleep(1_500);
  await items.insertOne({ _id: 'lost' }, { writeConcern: { w: 1 } });
  await sleep(30_000);
  await items.insertOne({ _id: 'after' });
  await sleep(2_000);
  console.log(`stored ${await items.distinct('_id')}`);
  process.exit();
}
void main();
