import { mongodb } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { jobs, mail } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { db: mongodb(), mail: mail(), api: { entry: 'api.cjs' } },
  ...jobs,
});
