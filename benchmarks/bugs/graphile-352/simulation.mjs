import assert from 'node:assert/strict';
import { postgres } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { mail, posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    db: postgres({ server: true }),
    mail: mail(),
    migrate: { entry: 'migrate.cjs', job: true, dependsOn: ['db'] },
    api: { entry: 'api.cjs', dependsOn: ['migrate'] },
    worker: { entry: 'worker.cjs', dependsOn: ['migrate'], restart: 'always' },
  },
  ...posts('/jobs'),
  invariants: {
    // The job of a worker that crashes stays locked for four hours, so it does not run again here.
    'no job runs twice': {
      atEnd({ requests }) {
        const runs = new Set(requests('mail', 'POST /mails').map(({ body }) => body));
        assert.deepEqual(
          [...runs].filter((run) => !run.endsWith('attempt 1')),
          [],
        );
      },
      after: '1s',
      within: '1s',
    },
  },
});
