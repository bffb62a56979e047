import assert from 'node:assert/strict';

import { bugSimulation } from '../../common/simulation.mjs';
import { mail } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { mail: mail(), worker: { entry: 'worker.cjs' } },
  invariants: {
    // Counting the runs would depend on the start date, and would mistake a fast clock for the bug.
    'a job runs once for each scheduled time'({ effects }) {
      const runs = effects('mail', 'POST /mails').map(({ body }) => body);
      for (const [time, number] of runs.map((run) => run.split(', run ')))
        assert.ok(!runs.includes(`${time}, run ${Number(number) + 1}`), `two runs for ${time}`);
    },
  },
});
