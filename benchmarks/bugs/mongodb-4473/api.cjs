// Stores jobs in an outbox, and sends them in the background.
const { setTimeout: sleep } = require('node:timers/promises');
const { MongoClient, MongoError } = require('mongodb');
const sendMail = require('../../common/send-mail.cjs');

const client = new MongoClient('mongodb://db/shop', {
  w: 'majority',
  socketTimeoutMS: 5000,
  connectTimeoutMS: 3000,
  serverSelectionTimeoutMS: 5000,
});
const outbox = client.db().collection('outbox');

async function relay() {
  for (;;) {
    try {
      await client.connect();
      for (const { _id } of await outbox.find().toArray()) {
        await sendMail(_id);
        await outbox.deleteOne({ _id });
      }
    } catch (error) {
      // An error of the driver is an outage. Anything else is a bug.
      if (!(error instanceof MongoError)) throw error;
      console.error(error.message);
    }
    await sleep(3000);
  }
}

relay();
require('../../common/serve.cjs')({ 'POST /jobs': (job) => outbox.insertOne({ _id: job }) });
