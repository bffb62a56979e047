// A saga that books a flight and a hotel, and undoes both if the traveller cancels. Each step has an
// idempotency key, and a conditional update records it. A booking finishes before it is undone.
import { randomUUID } from 'node:crypto';
import mongoose from 'mongoose';

import { callApi } from '../lib/call-api.js';
import { createApp, listen } from '../lib/express.js';
import { MONGODB_OPTIONS, MONGODB_URL } from '../lib/mongodb.js';
import { logError, repeat } from '../lib/process.js';

/** The call that is due in each state, and the state after it. */
const STEPS = {
  requested: ['flights/bookings', 'flight-booked'],
  'flight-booked': ['hotels/bookings', 'booked'],
  booked: ['hotels/cancellations', 'hotel-cancelled'],
  'hotel-cancelled': ['flights/cancellations', 'cancelled'],
};
const IS_DUE = {
  $or: [
    { state: { $in: ['requested', 'flight-booked', 'hotel-cancelled'] } },
    { state: 'booked', isCancelled: true },
  ],
};

const fields = { _id: String, city: String, state: String, isCancelled: Boolean };
const Trip = mongoose.model('Trip', new mongoose.Schema(fields));
await mongoose.connect(MONGODB_URL, MONGODB_OPTIONS);

async function advance({ _id, city, state }) {
  const [path, next] = STEPS[state];
  await callApi(`http://supplier/${path}`, { reference: _id, city }, `${_id}-${state}`);
  await Trip.updateOne({ _id, state }, { state: next });
}

function startApi() {
  function respond(response, trip) {
    if (!trip) return response.status(404).json({ error: 'no such trip' });
    response.json({
      id: trip._id,
      city: trip.city,
      state: trip.state,
      isCancelled: trip.isCancelled,
    });
  }
  const app = createApp();
  app.post('/trips', async ({ body: { city } }, response) => {
    const trip = { _id: randomUUID(), city, state: 'requested', isCancelled: false };
    respond(response.status(202), await Trip.create(trip));
  });
  app.post('/trips/:id/cancel', async ({ params }, response) => {
    const options = { returnDocument: 'after' };
    respond(response, await Trip.findByIdAndUpdate(params.id, { isCancelled: true }, options));
  });
  app.get('/trips/:id', async ({ params }, response) => {
    respond(response, await Trip.findById(params.id));
  });
  listen(app);
}

if (process.env.ROLE === 'worker')
  repeat(300, async () => {
    for (const trip of await Trip.find(IS_DUE).lean()) await advance(trip).catch(logError);
  });
else startApi();
