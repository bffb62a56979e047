import assert from 'node:assert/strict';
import { postgres } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { mail, posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    db: postgres({ server: true }),
    mail: mail(),
    api: { entry: 'api.cjs' },
    worker: { entry: 'worker.cjs', dependsOn: ['db'], restart: 'always' },
  },
  ...posts('/events'),
  invariants: {
    'no notification is delivered twice'({ effects }) {
      const events = effects('mail', 'POST /mails').map(({ body }) => body.split(',')[0]);
      const repeated = events.find((event, index) => events.indexOf(event) < index);
      assert.ok(repeated === undefined, `repeated: ${repeated}`);
    },
  },
});
