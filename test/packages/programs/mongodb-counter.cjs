// Increments a counter through server failures. CONCERN holds the write concern.
const { MongoClient } = require('mongodb');

const writeConcern = JSON.parse(process.env.CONCERN);
const client = new MongoClient(process.env.MONGODB_URL, { writeConcern });
const counts = client.db().collection('counts');

async function main() {
  const tally = { done: 0, unknown: 0 };
  while (tally.done + tally.unknown < 200) {
    try {
      await counts.updateOne({ _id: 'count' }, { $inc: { n: 1 } }, { upsert: true });
      tally.done += 1;
    } catch (error) {
      tally.unknown += 1;
      console.log(`fails: ${error.constructor.name}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  console.log(JSON.stringify({ ...tally, counted: (await counts.findOne()).n }));
  process.exit();
}
void main();
