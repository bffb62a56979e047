import assert from 'node:assert/strict';
import { connect } from 'node:http2';

export async function client({ wait }) {
  await wait('100ms');
  connect('http://api').request({ ':method': 'POST', ':path': '/echo' }).end('{"id":7}').resume();
}

export const invariants = {
  echo({ responses }) {
    const [{ status, body, request }] = responses('POST /echo');
    assert.deepEqual([status, body, request.body], [200, { id: 7 }, { id: 7 }]);
  },
};
