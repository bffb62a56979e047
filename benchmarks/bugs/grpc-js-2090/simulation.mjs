import { bugSimulation } from '../../common/simulation.mjs';
import { jobs, mail } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    mail: mail(),
    api: { entry: '../../common/grpc-log/api.cjs' },
    worker: { entry: '../../common/grpc-log/worker.cjs' },
  },
  ...jobs,
});
