// Waits for the server's timeouts, and reads results whose order is unspecified.
const { setTimeout: sleep } = require('node:timers/promises');
const mongoose = require('mongoose');

const MINUTE_MS = 60_000;
const options = { serverMonitoringMode: 'poll', heartbeatFrequencyMS: 60 * MINUTE_MS };
const Item = mongoose.model(
  'Item',
  new mongoose.Schema({ at: Date, isDraft: Boolean }).index(
    { at: 1 },
    { expireAfterSeconds: 90, partialFilterExpression: { isDraft: true } },
  ),
);
const toCode = ({ code }) => code;

async function main() {
  await mongoose.connect(process.env.MONGODB_URL, options);
  await Item.init();
  const stream = Item.watch().on('change', (event) => console.log(event.operationType));
  await sleep(100);
  await Item.create([{ at: new Date(), isDraft: true }, { at: new Date() }]);
  await sleep(100);
  await stream.close();

  const session = await mongoose.startSession();
  session.startTransaction();
  await Item.create([{}], { session });
  await sleep(61_000);
  console.log('commit', await session.commitTransaction().catch(toCode));
  console.log('before expiry', await Item.countDocuments());
  await sleep(MINUTE_MS);
  console.log('after expiry', await Item.countDocuments());

  const numbers = mongoose.connection.db.collection('numbers');
  await numbers.insertMany(Array.from({ length: 20 }, (_, _id) => ({ _id })));
  const groups = await numbers.aggregate([{ $group: { _id: '$_id' } }]).toArray();
  console.log('shuffled', groups.length === 20 && groups.some(({ _id }, at) => _id !== at));

  const cursor = numbers.find({}, { batchSize: 1 });
  for (const minutes of [0, 29, 31]) {
    await sleep(minutes * MINUTE_MS);
    console.log('cursor', await cursor.next().then(({ _id }) => _id, toCode));
  }
  process.exit();
}
void main();
