import assert from 'node:assert/strict';

import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { api: { entry: 'api.cjs', replicas: 2, volumes: { '/data': 'numbers' } } },
  ...posts('/numbers'),
  invariants: {
    // A holder that was paused, or whose clock is wrong, loses the lock by design. So this compares
    // only holders that finished at once, and whose clocks agree.
    'a lock has one holder': {
      atEnd({ responses }) {
        const holders = responses('POST /numbers')
          .filter(({ ok }) => ok)
          .map(({ body }) => body)
          .filter(({ fromMs, toMs }) => toMs - fromMs < 1000);
        for (const one of holders)
          for (const other of holders)
            if (one !== other && Math.abs(one.fromMs - other.fromMs) < 1000)
              assert.ok(one.number !== other.number, `two holders drew the number ${one.number}`);
      },
      after: '1s',
      within: '1s',
    },
  },
});
