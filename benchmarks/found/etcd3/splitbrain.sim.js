import assert from 'node:assert/strict';
import { simulation } from 'splitbrain';
import { etcd } from 'splitbrain/services';

export default simulation({
  name: 'etcd3',
  services: {
    etcd: etcd(),
    api: { entry: 'server.js', replicas: 2, env: { ETCD_URL: 'http://etcd:2379' } },
  },
  async client({ http, wait }) {
    await wait('90s');
    const counts = [(await http.get('api1', '/')).body, (await http.get('api2', '/')).body];
    assert.ok(counts[0] + counts[1] === 1, `${counts.join(' and ')} campaigns are elected`);
  },
  faults: [{ kind: 'kill', target: 'etcd', at: '3s', for: '30s' }],
  duration: '92s',
});
