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
