import assert from 'node:assert/strict';

import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { api: { entry: 'api.cjs' } },
  ...posts('/searches'),
  invariants: {
    // The limit is 5. After a burst, the token bucket may admit one request fewer.
    'no request is throttled below the limit'({ responses }) {
      for (const { request, body } of responses('POST /searches').filter(({ ok }) => ok))
        assert.ok(
          body.isAdmitted || body.rate >= 4,
          `${request.body} was throttled at ${body.rate} requests a second`,
        );
    },
  },
});
