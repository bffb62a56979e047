import { mongodb } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'support-tickets',
  createServers: () => ({ db: mongodb() }),
  async round({ send, id, number }) {
    const agent = `agent-${id}`;
    await send('POST /tickets', { subject: `Problem ${id}-${number}` });
    const ticket = await send('POST /claims', { agent });
    if (ticket !== null) await send(`POST /tickets/${ticket.id}/resolve`, { agent });
    await send('GET /dashboard');
  },
});
