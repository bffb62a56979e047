import { postgres } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { mail, posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    db: postgres({ server: true }),
    mail: mail(),
    api: { entry: 'api.cjs', dependsOn: ['db'] },
  },
  // A job whose completion is lost expires after 15 minutes, so no invariant waits for jobs.
  ...posts('/jobs'),
});
