import { simulation } from 'splitbrain';
import { postgres, redis } from 'splitbrain/services';

const file = (name) => new URL(name, import.meta.url);
const services = {
  db: postgres({
    server: true,
    schema: 'create table documents (id serial primary key, status text)',
  }),
  cache: redis(),
  api: { entry: file('server.js'), dependsOn: ['db', 'cache'] },
};

export const checks = simulation({
  name: 'job-enqueued-before-commit',
  services,
  checks: { 'requests-linearizable': true },
  clients: 2,
  async client({ id, http, wait }) {
    for (const round of [1, 2]) {
      await wait(Math.random() * 1000);
      await http.post('api', '/documents', { name: `name ${id} ${round}` });
      await http.get('api', '/documents');
    }
  },
});
