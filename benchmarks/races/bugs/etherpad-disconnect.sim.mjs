import assert from 'node:assert/strict';
import { redis } from 'splitbrain/services';

import { defineBug, sendMessage } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'etherpad-disconnect',
  createServers: () => ({ redis: redis({ persistence: 'always' }) }),
  async round({ send, wait, id, number }) {
    const pad = await send('GET /pads/notes');
    if (pad === null) return;
    const edit = {
      baseRevision: pad.revision,
      position: pad.text.length,
      text: `Line ${id}-${number}. `,
    };
    await sendMessage(wait, `ws://api:3000/?pad=notes&author=user-${id}`, edit);
    await send('GET /pads/notes');
  },
  proof: {
    faults: [{ kind: 'slow-responses', target: 'redis', delay: '200ms', at: '0s', for: '1s' }],
    async client({ send, wait }) {
      const socket = new WebSocket('ws://api:3000/?pad=notes&author=ada');
      await new Promise((resolve) => (socket.onopen = resolve));
      socket.send(JSON.stringify({ baseRevision: 0, position: 0, text: 'Bye' }));
      await wait('50ms');
      socket.close();
      await wait('2s');
      assert.equal((await send('GET /pads/notes')).text, 'Bye');
    },
  },
});
