import { postgres } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { items } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    db: postgres({ server: true, schema: 'create table items (name text primary key);' }),
    api: { entry: 'api.cjs', dependsOn: ['db'], restart: 'always' },
  },
  ...items,
});
