import assert from 'node:assert/strict';

import { reports } from '../../common/reports.mjs';
import { bugSimulation, DURATION_MS } from '../../common/simulation.mjs';

/** An invariant would be too late: clients have closed their connections by then. */
async function checkMetrics({ http, wait }) {
  await wait(DURATION_MS - 2000);
  const response = await http.get('api', '/metrics').catch(() => null);
  assert.ok(!response?.body.stalled, 'the proxy has stalled responses');
}

export default bugSimulation(import.meta.url, {
  services: { reports: { entry: '../../common/report-server.cjs' }, api: { entry: 'api.cjs' } },
  ...reports,
  client: (context) => Promise.all([reports.client(context), checkMetrics(context)]),
});
