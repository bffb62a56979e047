import { bugSimulation } from '../../common/simulation.mjs';
import { reports } from '../../common/reports.mjs';

export default bugSimulation(import.meta.url, {
  services: { reports: { entry: '../../common/report-server.cjs' }, api: { entry: 'api.cjs' } },
  ...reports,
});
