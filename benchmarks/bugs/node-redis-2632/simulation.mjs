import { redis } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { items } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { redis: redis({ persistence: 'always' }), api: { entry: 'api.cjs' } },
  ...items,
});
