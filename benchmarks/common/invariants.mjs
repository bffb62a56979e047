// Invariants that some bugs add to their workload.
import assert from 'node:assert/strict';

/** The service `api` must accept a request again. */
export const acceptsAgain = (path) => ({
  'the service accepts requests again': {
    async eventually({ http }) {
      const { status, body } = await http.post('api', path, 'probe', { timeout: '10s' });
      assert.ok(status === 200, `status ${status}: ${JSON.stringify(body)}`);
    },
    within: '2m',
  },
});

/** `GET /in-use` of the service `api` is a gauge, which must return to 0 without traffic. */
export const releasesAll = {
  'an idle service has nothing in use': {
    async eventually({ http }) {
      const { body } = await http.get('api', '/in-use', { timeout: '5s' });
      assert.ok(body === 0, `in use: ${JSON.stringify(body)}`);
    },
    within: '2m',
  },
};
