// Payments with idempotency keys. The bug: the key is stored after the charge, so a retry that
// arrives earlier charges again. The fix stores it first, and completes interrupted payments.
import { callApi, connectMongodb, poll } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const CHARGES = 'http://payments/v1/charges';
const payments = (await connectMongodb()).collection('payments');

async function chargeThenStore(payment) {
  const earlier = await payments.findOne({ _id: payment._id });
  if (earlier !== null) return earlier.chargeId;
  const { id } = await callApi(CHARGES, { customer: payment.customer, amount: payment.amount });
  const update = { $set: { ...payment, chargeId: id } };
  await payments.updateOne({ _id: payment._id }, update, { upsert: true });
  return id;
}

async function complete({ _id, customer, amount }) {
  const { id } = await callApi(CHARGES, { customer, amount }, { 'idempotency-key': _id });
  await payments.updateOne({ _id }, { $set: { chargeId: id } });
  return id;
}

async function storeThenCharge(payment) {
  const update = { $setOnInsert: { ...payment, chargeId: null } };
  const earlier = await payments.findOneAndUpdate({ _id: payment._id }, update, { upsert: true });
  return earlier === null ? complete(payment) : earlier.chargeId;
}

serve({
  async 'POST /payments'({ headers, body: { customer, amount } }) {
    const payment = { _id: headers['idempotency-key'], customer, amount, createdAt: new Date() };
    const chargeId = await (IS_BUGGY ? chargeThenStore(payment) : storeThenCharge(payment));
    return chargeId ? [201, { chargeId }] : [409, { error: 'the payment is in progress' }];
  },
  async 'GET /customers/:customer/payments'({ params: { customer } }) {
    const charged = payments.find({ customer, chargeId: { $ne: null } });
    return [200, await charged.sort({ _id: 1 }).toArray()];
  },
});

if (!IS_BUGGY)
  poll(1000, async () => {
    const interrupted = { chargeId: null, createdAt: { $lt: new Date(Date.now() - 2000) } };
    for (const payment of await payments.find(interrupted).toArray()) await complete(payment);
  });
