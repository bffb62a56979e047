import assert from 'node:assert/strict';

import { users } from './workloads.mjs';

const REPORT = 'line 1\nline 2\nline 3\nline 4\nline 5\n';

/** `GET /report` must either fail or return exactly what `report-server.cjs` sends. */
export const reports = {
  ...users(({ http }) => http.get('api', '/report')),
  invariants: {
    'every report is intact'({ responses }) {
      for (const { ok, body } of responses('GET /report'))
        assert.ok(!ok || body === REPORT, `received ${JSON.stringify(body)}`);
    },
  },
};
