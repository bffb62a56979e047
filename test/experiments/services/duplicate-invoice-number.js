// Invoices with consecutive numbers. The bug: two requests read the same highest number.
import { connectMongodb } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const DUPLICATE_KEY = 11000;
const invoices = (await connectMongodb()).collection('invoices');
await invoices.createIndex({ number: 1 }, { unique: !IS_BUGGY });

serve({
  async 'POST /invoices'({ body: { customer, totalCents } }) {
    for (;;) {
      const last = await invoices.findOne({}, { sort: { number: -1 } });
      const number = (last?.number ?? 1000) + 1;
      const invoice = { number, customer, totalCents, issuedAt: new Date() };
      try {
        await invoices.insertOne(invoice);
        return [201, invoice];
      } catch (error) {
        if (error.code !== DUPLICATE_KEY) throw error;
      }
    }
  },
  async 'GET /invoices'() {
    return [200, await invoices.find().sort({ number: 1 }).toArray()];
  },
});
