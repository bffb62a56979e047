import { redis } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { jobs, mail } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    // Like ElastiCache in the report: the name leads to the primary.
    redis: redis({ replicas: 1, persistence: 'always' }),
    mail: mail(),
    api: { entry: 'api.cjs' },
    worker: { entry: 'worker.cjs' },
  },
  ...jobs,
});
