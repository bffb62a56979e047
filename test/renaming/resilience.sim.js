// A service whose writes keep failing after its connection to Redis was reset.
import { simulation } from 'splitbrain';
import { redis } from 'splitbrain/services';

const entry = new URL('../services/fault-tolerance/programs/api.mjs', import.meta.url);

export default simulation({
  name: 'stuck-write',
  services: { cache: redis(), api: { entry, env: { STUCK: 'api' } } },
  clients: 1,
  async client({ http, wait }) {
    await wait('400ms');
    await http.post('api', '/count').catch(() => null);
  },
  faults: [{ at: '1s', kind: 'reset-connections', target: 'cache' }],
  duration: '3s',
  checks: true,
});
