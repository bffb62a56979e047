import { postgres } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { users } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    db: postgres({ schema: 'create table items (name text primary key);' }),
    api: { entry: 'api.cjs' },
  },
  ...users(({ http }, name) =>
    Math.random() < 0.5 ? http.post('api', '/items', name) : http.get('api', '/export'),
  ),
});
