import assert from 'node:assert/strict';

import { bugSimulation } from '../../common/simulation.mjs';
import { mail } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { mail: mail(), worker: { entry: 'worker.cjs' } },
  invariants: {
    async 'the job keeps running'({ effects, wait }) {
      const countRuns = () => effects('mail', 'POST /mails').length;
      const before = countRuns();
      await wait('30s');
      assert.ok(countRuns() > before, 'no run in three intervals');
    },
  },
});
