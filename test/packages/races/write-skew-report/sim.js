import { simulation } from 'splitbrain';
import { postgres } from 'splitbrain/services';

const schema = `create table members (id int, name text, organization text, role text);
  insert into members values (0, 'ada', 'acme', 'owner'), (1, 'bob', 'acme', 'owner'), (2, 'cy', 'acme', 'member')`;

export const checks = simulation({
  name: 'write-skew-report',
  services: {
    db: postgres({ server: true, schema }),
    api: { entry: new URL('server.js', import.meta.url), dependsOn: ['db'] },
  },
  checks: { 'requests-linearizable': true },
  clients: 2,
  async client({ id, http, wait }) {
    await wait(id * 500);
    await http.post('api', '/demotions', { id });
    await http.get('api', '/members');
  },
});
