import { mongodb, redis } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'versioned-cache',
  createServers: () => ({ db: mongodb(), redis: redis() }),
  replicas: 2,
  async round({ send, id, number }) {
    await send('POST /menus/lunch/dishes', { name: `Dish ${id}-${number}` });
    await send('GET /menus/lunch');
    await send('GET /menus/lunch');
  },
});
