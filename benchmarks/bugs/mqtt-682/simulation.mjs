import { bugSimulation } from '../../common/simulation.mjs';

export default bugSimulation(import.meta.url, {
  services: { broker: { entry: 'broker.cjs' }, sensor: { entry: 'sensor.cjs' } },
});
