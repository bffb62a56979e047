import assert from 'node:assert/strict';
import { http } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    crm: http({ 'PUT /contacts/:name': { status: 200, body: {} } }),
    api: { entry: 'api.cjs', succeeded: ({ body }) => body?.isSaved === true },
  },
  ...posts('/contacts'),
  invariants: {
    'a request fails only because of the provider'({ responses }) {
      for (const { request, status, body } of responses('POST /contacts'))
        assert.ok(status !== 500, `${request.body}: ${body?.error}`);
    },
  },
});
