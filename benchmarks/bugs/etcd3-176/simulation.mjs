import assert from 'node:assert/strict';
import { etcd } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { users } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { etcd: etcd(), api: { entry: 'api.cjs', replicas: 2 } },
  ...users(({ http }) => http.get('api', '/leads')),
  invariants: {
    'one replica leads': {
      async eventually({ http }) {
        const responses = [await http.get('api1', '/leads'), await http.get('api2', '/leads')];
        const leaders = responses.filter(({ body }) => body === true).length;
        assert.ok(leaders === 1, `${leaders} replicas lead`);
      },
    },
  },
});
