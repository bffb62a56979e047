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
