// Simulations whose words could mislead a check, and the originals of renamed copies.
import { simulation } from 'splitbrain';
import { http } from 'splitbrain/services';

const locate = (name) => new URL(`services/${name}.mjs`, import.meta.url);
const killAfter2s = (target) => [{ at: '2s', kind: 'kill', target, for: '1s' }];

/** Creates a client that sends a POST for each set of headers, half a second apart. */
function post(path, headerSets) {
  return async ({ http, wait }) => {
    for (const headers of headerSets) {
      await wait(500);
      await http.post('api', path, {}, { headers }).catch(() => null);
    }
  };
}

const postTimes = (count) => post('/orders', Array(count).fill({}));
const postWithKeys = (keys) =>
  post(
    '/orders',
    keys.map((key) => ({ 'idempotency-key': key })),
  );

/** A service that calls the route `TARGET` of a bank. */
function pay(file, TARGET, check, client, env = {}) {
  return {
    services: {
      bank: http({ [`POST ${TARGET}`]: { status: 201, body: {} } }),
      api: { entry: locate(file), dependsOn: ['bank'], env: { TARGET, ...env } },
    },
    client,
    faults: 'none',
    checks: { [check]: true },
  };
}

const storeKeyLate = (path, check, env) => pay('late-key', path, check, postWithKeys(['a']), env);

const retryBlindly = (TRACE_HEADER) => ({
  services: {
    bank: http({ 'POST /charges': { status: 201 } }, { lostResponseRate: 0.3 }),
    api: { entry: locate('blind-retry'), dependsOn: ['bank'], env: { TRACE_HEADER } },
  },
  client: postTimes(5),
  duration: '20s',
});

const stayBroken = (STATUS, body) => ({
  services: {
    numbers: http({ 'GET /next': { status: 200, body: 1 } }),
    api: {
      entry: locate('lasting-outage'),
      dependsOn: ['numbers'],
      env: { STATUS, BODY: JSON.stringify(body) },
    },
  },
  client: postTimes(12),
  faults: killAfter2s('numbers'),
  duration: '10s',
  checks: true,
});

const markOrder = (NOT_ACCEPTED) => ({
  services: {
    warehouse: http({ 'GET /availability': { status: 200 } }),
    api: { entry: locate('marked-order'), dependsOn: ['warehouse'], env: { NOT_ACCEPTED } },
  },
  async client(client) {
    await postTimes(1)(client);
    await client.http.get('api', '/orders');
  },
  checks: { 'requests-atomic': true },
});

const hang = (VERSION) => ({
  services: {
    inventory: http({ 'GET /count': { status: 200, body: 1 } }),
    api: { entry: locate('missing-response'), dependsOn: ['inventory'], env: { VERSION } },
    caller: { entry: locate('patient-caller'), dependsOn: ['api'], env: { VERSION } },
  },
  clients: undefined,
  faults: killAfter2s('inventory'),
  duration: '10s',
  checks: true,
});

const definitions = {
  'late-key-retry-refunds': storeKeyLate('/v1/refunds', 'requests-atomic'),
  'late-key-race': storeKeyLate('/v1/checkout', 'requests-linearizable'),
  'late-key-race-error-field': storeKeyLate('/v1/checkout', 'requests-linearizable', {
    BODY: '{"error_code":485}',
  }),
  'blind-retry-request-id': retryBlindly('x-request-id'),
  'lasting-outage-unique': stayBroken('500', { error: 'cannot get a unique order number' }),
  'marked-order': markOrder('declined'),
  'marked-order-denied': markOrder('denied'),
  'missing-response-http2': hang('http2'),
};

export default Object.fromEntries(
  Object.entries(definitions).map(([name, definition]) => [
    name,
    simulation({ name, clients: 1, ...definition }),
  ]),
);
