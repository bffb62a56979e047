import { http } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    payments: http({ 'POST /charges': { status: 201 } }, { latencyMs: [50, 300] }),
    api: { entry: 'api.cjs' },
  },
  ...posts('/orders'),
  checks: { 'graceful-shutdown': true },
});
