import { expect, test } from 'vitest';

import { listSideEffects } from '../../../src/services/servers/http/side-effects.ts';
import { dropRepeats } from '../../../src/services/servers/server.ts';

const REQUEST = {
  method: 'POST',
  path: '/a',
  route: '*',
  query: {},
  headers: {},
  body: {},
  status: 201,
};

test.for([
  [{}, undefined, 2],
  [{ path: '/search' }, undefined, 2],
  [{ isSafeToRepeat: true }, undefined, 0],
  [{ method: 'GET' }, undefined, 0],
  [{ status: 409 }, undefined, 0],
  [{ method: 'PUT' }, undefined, 1],
  [{ headers: { 'idempotency-key': 'k' } }, undefined, 1],
  [{ headers: { 'idempotency-key': '' } }, undefined, 2],
  [{ headers: { 'x-request-id': 'k' } }, undefined, 2],
  [{ headers: { 'x-request-id': 'k' } }, 'X-Request-Id', 1],
  [{ body: { event: { id: 7 } } }, undefined, 2],
  [{ body: { event: { id: 7 } } }, 'body.event.id', 1],
])('two requests %j with the key %s are %d side effects', ([fields, key, count]) => {
  const request = { ...REQUEST, ...fields };
  const effects = listSideEffects([request, request], key);
  expect(dropRepeats(effects, (one) => one.idempotencyKey)).toHaveLength(count);
});
