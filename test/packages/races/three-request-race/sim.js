import assert from 'node:assert/strict';
import { simulation } from 'splitbrain';
import { redis } from 'splitbrain/services';

const file = (name) => new URL(name, import.meta.url);
const services = {
  cache: redis(),
  api: { entry: file('server.js'), dependsOn: ['cache'] },
};

export const checks = simulation({
  name: 'three-request-race',
  services,
  checks: { 'requests-linearizable': true },
  clients: 2,
  async client({ id, http, wait }) {
    for (const round of [1, 2]) {
      await wait(Math.random() * 1000);
      await http.post('api', '/renewals', { by: `user ${id} ${round}` });
      await http.get('api', '/days');
    }
  },
});

// A client that was written for this bug shows that it exists.
export const proof = simulation({
  name: 'three-request-race-proof',
  services,
  clients: 1,
  duration: '10s',
  async client({ http, wait }) {
    await Promise.all(
      [1, 2, 3, 4].map(async () => {
        for (let count = 0; count < 5; count += 1) await http.post('api', '/renewals', {});
      }),
    );
    assert.equal((await http.get('api', '/days')).body.days, 600);
  },
});
