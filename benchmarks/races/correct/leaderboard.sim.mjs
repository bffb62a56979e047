import { redis } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'leaderboard',
  createServers: () => ({ redis: redis({ persistence: 'always' }) }),
  replicas: 2,
  async round({ send, id, number }) {
    await send('POST /scores', { player: `player-${id}`, match: number, points: 10 * number + id });
    await send('GET /leaderboard');
  },
});
