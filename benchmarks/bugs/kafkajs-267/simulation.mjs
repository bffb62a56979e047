import { kafka } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { jobs, mail } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    kafka: kafka({ flush: 'always' }),
    mail: mail(),
    api: { entry: 'api.cjs' },
    worker: { entry: 'worker.cjs' },
  },
  ...jobs,
});
