// Each service with its bug, and as `<name>-fixed` without it.
import { once } from 'node:events';
import { simulation } from 'splitbrain';
import { redis } from 'splitbrain/services';

const writeAndRead =
  (path) =>
  async ({ id, http, wait }) => {
    await wait(100 + id * 500);
    await http.post('api', path, {});
    await http.get('api', path);
  };

const DESIGNS = {
  'socket-votes': {
    async client({ id, http, wait }) {
      await wait(100 + id * 500);
      const socket = new WebSocket('ws://api:3000/polls');
      await once(socket, 'open');
      for (const message of [{ type: 'join', poll: 'lunch' }, { type: 'vote' }]) {
        socket.send(JSON.stringify(message));
        await once(socket, 'message');
      }
      socket.close();
      await http.get('api', '/votes');
    },
  },
  'ship-or-cancel': {
    async client({ id, http, wait }) {
      await wait(100 + id * 500);
      for (const step of ['shipment', 'cancellation']) {
        const { body } = await http.post('api', '/orders', { item: 'kettle' });
        await http.post('api', `/orders/${body.id}/${step}`, {});
      }
    },
  },
  'new-item': {
    async client({ id, http, wait }) {
      await wait(100 + id * 500);
      const { body } = await http.post('api', '/uploads', { name: 'Cat' });
      await http.get('api', `/uploads/${body.id}`);
    },
  },
  'busy-refusal': { client: writeAndRead('/builds') },
};

export default Object.entries(DESIGNS).flatMap(([name, { client }]) =>
  ['buggy', 'fixed'].map((VARIANT) =>
    simulation({
      name: VARIANT === 'buggy' ? name : `${name}-fixed`,
      services: {
        cache: redis(),
        api: {
          entry: new URL(`${name}.js`, import.meta.url),
          env: { VARIANT },
          restart: 'always',
          dependsOn: ['cache'],
        },
      },
      clients: 2,
      duration: '3s',
      checks: { 'requests-linearizable': true },
      client,
    }),
  ),
);
