import { simulation } from 'splitbrain';
import { postgres } from 'splitbrain/services';

export default simulation({
  name: 'pg-query-stream',
  services: {
    db: postgres(),
    api: { entry: 'server.js', env: { DATABASE_URL: 'postgres://app@db/postgres' } },
  },
  async client({ http, wait }) {
    await wait('1s');
    await http.get('api', '/');
    await http.get('api', '/');
  },
  faults: [{ kind: 'reset-connection', when: { request: 'select *', nth: 2 } }],
  duration: '5s',
});
