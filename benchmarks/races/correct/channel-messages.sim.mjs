import { redis } from 'splitbrain/services';

import { defineCorrect, sendMessage } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'channel-messages',
  createServers: () => ({ redis: redis({ persistence: 'always' }) }),
  replicas: 2,
  async round({ send, wait, id, number }) {
    const author = `member-${id}`;
    await sendMessage(wait, 'ws://api:3000', {
      id: `${author}-${number}`,
      author,
      text: `Hello ${number}`,
    });
    const channel = await send(`GET /members/${author}/messages`);
    if (channel !== null)
      await send(`PUT /members/${author}/read-marker`, { number: channel.messages.length });
  },
});
