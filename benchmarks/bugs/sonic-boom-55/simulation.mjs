import assert from 'node:assert/strict';

import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { api: { entry: 'api.cjs' } },
  ...posts('/events'),
  invariants: {
    // The log is not synced, so a power loss may take earlier lines.
    'new events reach the log': {
      async eventually({ http }) {
        await http.post('api', '/events', 'probe', { timeout: '5s' });
        const { body } = await http.get('api', '/events', { timeout: '5s' });
        assert.ok(body.includes('probe'), 'the event is not in the file');
      },
      within: '1m',
    },
  },
});
