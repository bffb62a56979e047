import assert from 'node:assert/strict';
import { mongodb } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'rocketchat-room',
  createServers: () => ({ db: mongodb() }),
  replicas: 2,
  async round({ send, id, number }) {
    const room = await send(`GET /livechat/room?visitor=visitor-${id}`);
    if (room === null) return;
    await send(`POST /livechat/rooms/${room._id}/messages`, { text: `Question ${number}` });
    await send(`POST /livechat/rooms/${room._id}/close`);
    await send(`GET /livechat/rooms?visitor=visitor-${id}`);
  },
  proof: {
    faults: [
      {
        kind: 'slow-responses',
        delay: '500ms',
        for: '1s',
        when: { request: 'find rooms', from: 'api' },
      },
    ],
    async client({ send }) {
      const openRoom = () => send('GET /livechat/room?visitor=ada');
      const [first, second] = await Promise.all([openRoom(), openRoom()]);
      assert.equal(first._id, second._id);
    },
  },
});
