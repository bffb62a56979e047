import assert from 'node:assert/strict';
import { simulation } from 'splitbrain';
import { redis } from 'splitbrain/services';

const file = (name) => new URL(name, import.meta.url);
const services = {
  cache: redis(),
  api: { entry: file('server.js'), dependsOn: ['cache'] },
};

export const checks = simulation({
  name: 'steps-of-one-client-never-overlap',
  services,
  checks: { 'requests-linearizable': true },
  clients: 2,
  async client({ id, http, wait }) {
    for (const round of [1, 2]) {
      await wait(Math.random() * 1000);
      const { body } = await http.post('api', '/documents', { title: `title ${id} ${round}` });
      for (const signer of body.signers) await http.post('api', `/signers/${signer}/sign`, {});
      await http.get('api', '/sealed');
    }
  },
});

// A client that was written for this bug shows that it exists.
export const proof = simulation({
  name: 'steps-of-one-client-never-overlap-proof',
  services,
  clients: 1,
  duration: '10s',
  async client({ http, wait }) {
    for (let count = 0; count < 5; count += 1) {
      const { body } = await http.post('api', '/documents', {});
      await Promise.all(
        body.signers.map((signer) => http.post('api', `/signers/${signer}/sign`, {})),
      );
    }
    assert.equal((await http.get('api', '/sealed')).body.length, 5);
  },
});
