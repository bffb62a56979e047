import { bugSimulation } from '../../common/simulation.mjs';
import { mail } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { mail: mail(), worker: { entry: 'worker.cjs' } },
});
