import { bugSimulation } from '../../common/simulation.mjs';
import { jobs, mail } from '../../common/workloads.mjs';

const DONE = 'every accepted job is done';

export default bugSimulation(import.meta.url, {
  services: {
    mail: mail(),
    api: { entry: '../../common/grpc-log/api.cjs' },
    worker: { entry: '../../common/grpc-log/worker.cjs' },
  },
  ...jobs,
  // Keep-alive pings exist so that the worker need not wait for TCP's retransmissions.
  invariants: { [DONE]: { ...jobs.invariants[DONE], within: '5s' } },
});
