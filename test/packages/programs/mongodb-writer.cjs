// Inserts documents for 20 s, and then prints how many acknowledged ones each member lacks.
const { setTimeout: sleep } = require('node:timers/promises');
const { MongoClient } = require('mongodb');

const open = (url) => new MongoClient(url).db('test').collection('items');

async function main() {
  const items = open(
    `mongodb://db1,db2,db3/?replicaSet=rs0&socketTimeoutMS=2000&w=${process.env.W}`,
  );
  const acknowledged = [];
  for (let _id = 0; performance.now() < 20_000; _id += 1) {
    await items.insertOne({ _id }).then(
      () => acknowledged.push(_id),
      () => undefined,
    );
    await sleep(200);
  }
  await sleep(15_000);
  const lost = [];
  for (const host of ['db1', 'db2', 'db3']) {
    const ids = await open(`mongodb://${host}/?directConnection=true`).distinct('_id');
    lost.push(acknowledged.filter((id) => !ids.includes(id)).length);
  }
  console.log(JSON.stringify({ acknowledged: acknowledged.length, lost }));
}

main();
