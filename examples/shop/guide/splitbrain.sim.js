import assert from 'node:assert/strict';
import { simulation } from 'splitbrain';
import { http } from 'splitbrain/services';

export default simulation({
  name: 'shop',
  compose: 'docker-compose.yml',
  services: {
    payments: http({ 'POST /v1/charges': { status: 201, body: {} } }, { lostResponseRate: 0.05 }),
  },
  hosts: { 'api.payments.example': 'payments' },

  async setup({ http }) {
    const credentials = { email: 'ada@example.com', password: 'correct-horse' };
    const { status, body } = await http.post('api', '/login', credentials);
    assert.equal(status, 200);
    return { headers: { authorization: `Bearer ${body.token}` } };
  },

  clients: 3,
  async client({ http, data, wait }) {
    const user = http.with({ headers: data.headers });
    for (let round = 1; round <= 8; round += 1) {
      await wait(Math.random() * 1000);
      // A fault can prevent the response, or cause a server error.
      const response = await user.post('api', '/orders', { product: 'ticket' }).catch(() => null);
      if (response?.status < 500) assert([201, 409].includes(response.status));
    }
  },

  invariants: {
    'every accepted order is charged exactly once': ({ responses, effects }) => {
      const charged = effects('payments', 'POST /v1/charges').map(({ body }) => body.orderId);
      for (const { body: order } of responses('POST /orders').filter(({ ok }) => ok)) {
        const count = charged.filter((id) => id === order.id).length;
        assert.equal(count, 1, `order ${order.id} was charged ${count} times`);
      }
    },
    'no more tickets are sold than exist': async ({ sql }) => {
      assert((await sql('db', 'select id from orders')).length <= 20);
    },
  },

  faults: 'auto',
  duration: '30s',
  checks: { 'requests-linearizable': true, 'requests-atomic': true },
});
