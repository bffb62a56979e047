import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'resumable-uploads',
  createServers: () => ({}),
  async round({ send, id, number }) {
    const upload = await send('POST /uploads', { size: 10 });
    if (upload === null) return;
    await send(`PATCH /uploads/${upload.id}`, { offset: 0, data: 'Report ' });
    await send(`PATCH /uploads/${upload.id}`, { offset: 7, data: `${id}-${number}` });
    await send(`GET /uploads/${upload.id}`);
  },
});
