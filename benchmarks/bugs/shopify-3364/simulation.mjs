import assert from 'node:assert/strict';
import { http } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    shop: http(
      { 'POST /graphql': { status: 200, body: { data: { product: null } } } },
      { safeToRepeat: ['POST /graphql'] },
    ),
    api: { entry: 'api.cjs' },
  },
  ...posts('/searches'),
  invariants: {
    'a retry waits for Retry-After'({ responses }) {
      for (const { request, body } of responses('POST /searches').filter(({ ok }) => ok))
        for (const { askedMs, waitedMs } of body.retries)
          assert.ok(
            waitedMs >= 0.9 * askedMs,
            `${request.body} waited ${waitedMs} ms of ${askedMs} ms`,
          );
    },
  },
});
