import { simulation } from 'splitbrain';
import { postgres } from 'splitbrain/services';

const file = (name) => new URL(name, import.meta.url);
const services = {
  db: postgres({
    server: true,
    schema:
      'create table tasks (id int primary key, position int); insert into tasks values (1, 0), (2, 1)',
  }),
  api: { entry: file('server.js'), dependsOn: ['db'] },
};

export const checks = simulation({
  name: 'deadlock-passes',
  services,
  checks: { 'requests-linearizable': true },
  clients: 2,
  async client({ id, http, wait }) {
    for (const round of [1, 2]) {
      await wait(Math.random() * 1000);
      await http.put('api', '/order', { ids: (id + round) % 2 ? [1, 2] : [2, 1] });
      await http.get('api', '/tasks');
    }
  },
});
