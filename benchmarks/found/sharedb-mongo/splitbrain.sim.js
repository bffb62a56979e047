import assert from 'node:assert/strict';
import { simulation } from 'splitbrain';
import { mongodb } from 'splitbrain/services';

export default simulation({
  name: 'sharedb-mongo',
  services: {
    db: mongodb(),
    // The driver does not retry writes on a standalone mongod either.
    api: { entry: 'server.js', env: { MONGODB_URL: 'mongodb://db/test?retryWrites=false' } },
  },
  async client({ http, wait }) {
    await wait('1s');
    await http.post('api', '/');
    await http.post('api', '/');
    await wait('2s');
    const { status, body } = await http.post('api', '/');
    assert.ok(status === 200, `the next edit fails: ${body}`);
  },
  faults: [{ kind: 'reset-connection', when: { request: 'update docs*', on: 'answered' } }],
  duration: '10s',
});
