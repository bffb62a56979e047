import { mongodb } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'auction-bids',
  createServers: () => ({ db: mongodb() }),
  replicas: 2,
  async round({ send, id, number }) {
    await send('POST /auctions', { item: `Vase ${id}-${number}`, price: 10 });
    const auction = (await send('GET /auctions'))?.[0];
    if (auction === undefined) return;
    await send(`POST /auctions/${auction.id}/bids`, {
      bidder: `user-${id}`,
      amount: auction.price + 5,
    });
    await send(`GET /auctions/${auction.id}`);
  },
  duration: '10s',
});
