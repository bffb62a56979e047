import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { rooms: { entry: 'rooms.cjs' }, api: { entry: 'api.cjs' } },
  ...posts('/messages'),
});
