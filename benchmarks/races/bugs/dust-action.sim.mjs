import assert from 'node:assert/strict';
import { postgres } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'dust-action',
  createServers: () => ({
    db: postgres({
      server: true,
      schema: `
        create table steps (id serial primary key, input text);
        create table actions (id serial primary key, conversation_id int, tool text);
        create table executions (
          id serial primary key, action_id int references actions, step_id int references steps
        );`,
    }),
  }),
  async round({ send, id, number }) {
    await send(`POST /conversations/${id}/actions`, {
      tool: 'search',
      input: `Topic ${id}-${number}`,
    });
    await send(`GET /conversations/${id}/actions`);
  },
  proof: {
    faults: [
      {
        kind: 'kill',
        target: 'api',
        inFlight: 'lost',
        for: '200ms',
        when: { request: 'insert into "executions" *', from: 'api', on: 'sent' },
      },
    ],
    async client({ send, wait }) {
      await send('POST /conversations/1/actions', { tool: 'search', input: 'Weather' });
      await wait('3s');
      assert.deepEqual(await send('GET /conversations/1/actions'), []);
    },
  },
});
