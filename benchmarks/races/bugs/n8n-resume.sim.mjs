import assert from 'node:assert/strict';
import { postgres } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'n8n-resume',
  createServers: () => ({
    db: postgres({
      server: true,
      schema: `
        create table executions (id serial primary key, parent_id int, input text, status text);
        create table purchases (id serial primary key, execution_id int, item text);`,
    }),
  }),
  async round({ send, id, number }) {
    const execution = await send('POST /executions', {
      item: `Laptop ${id}-${number}`,
      approvers: ['ada', 'grace'],
    });
    for (const child of execution?.children ?? []) await send(`POST /waiting/${child}`);
    await send('GET /purchases');
  },
  proof: {
    faults: [{ kind: 'slow-responses', target: 'db', delay: '50ms', at: '0s', for: '3s' }],
    async client({ send }) {
      const { children } = await send('POST /executions', {
        item: 'Laptop',
        approvers: ['ada', 'grace'],
      });
      await Promise.all(children.map((child) => send(`POST /waiting/${child}`)));
      assert.equal((await send('GET /purchases')).length, 1);
    },
  },
});
