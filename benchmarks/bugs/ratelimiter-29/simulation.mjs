import assert from 'node:assert/strict';
import { redis } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { redis: redis({ persistence: 'always' }), api: { entry: 'api.cjs' } },
  ...posts('/searches'),
  invariants: {
    'every request is counted'({ responses }) {
      const counted = new Map();
      for (const { request, body } of responses('POST /searches').filter(({ ok }) => ok)) {
        const quota = `${body.remaining} until ${body.reset}`;
        assert.ok(
          !counted.has(quota),
          `${counted.get(quota)} and ${request.body} both left a quota of ${body.remaining}`,
        );
        counted.set(quota, request.body);
      }
    },
  },
});
