import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'wiki-revisions',
  createServers: () => ({}),
  async round({ send, id, number }) {
    const page = await send('GET /pages/home');
    await send('PUT /pages/home', {
      base: page?.revision ?? 0,
      author: `user-${id}`,
      text: `${page?.text ?? ''}Line ${id}-${number}\n`,
    });
    await send('GET /pages/home/history');
  },
});
