import assert from 'node:assert/strict';
import { simulation } from 'splitbrain';

export default simulation({
  name: 'proper-lockfile',
  services: {
    api: {
      entry: 'server.js',
      replicas: 3,
      env: { LOCKS: '/locks' },
      volumes: { '/locks': 'locks' },
    },
  },
  async client({ http, wait }) {
    await wait('100ms');
    const paths = Array.from({ length: 20 }, (_, index) => `/${index}`);
    for (const path of paths) await http.post('api3', path);
    await wait('8s');
    for (const path of paths) {
      const responses = await Promise.all([http.post('api1', path), http.post('api2', path)]);
      assert.ok(
        responses.some(({ status }) => status !== 200),
        'two processes hold one lock',
      );
    }
  },
  network: { latency: '1ms' },
  // The holder dies, so its locks become stale.
  faults: [{ kind: 'kill', target: 'api3', at: '1s', for: '1s' }],
  duration: '10s',
});
