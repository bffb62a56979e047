import { http, mongodb } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'trip-bookings',
  createServers: () => ({
    db: mongodb(),
    supplier: http({
      'POST /flights/bookings': { status: 201 },
      'POST /flights/cancellations': { status: 201 },
      'POST /hotels/bookings': { status: 201 },
      'POST /hotels/cancellations': { status: 201 },
    }),
  }),
  workers: 1,
  async round({ send, id, number }) {
    const trip = await send('POST /trips', {
      city: ['Oslo', 'Rome', 'Riga', 'Bern'][id + number - 2],
    });
    if (trip === null) return;
    if (number === 2) await send(`POST /trips/${trip.id}/cancel`);
    await send(`GET /trips/${trip.id}`);
  },
});
