import { simulation } from 'splitbrain';
import { http, redis } from 'splitbrain/services';

const locate = (name) => new URL(`${name}.mjs`, import.meta.url);

const send =
  (...requests) =>
  async ({ http, wait }) => {
    for (const [method, path, body] of requests) {
      await wait(500);
      await http[method]('api', path, body);
    }
  };

const order = (METHOD, ON_ERROR) => ({
  services: {
    bank: http({ '*': { status: 200 } }),
    api: { entry: locate('orders'), dependsOn: ['bank'], env: { METHOD, ON_ERROR } },
  },
  client: send(['post', '/orders'], ['get', '/orders']),
  checks: { 'requests-atomic': true },
});

const count = (...requests) => ({
  services: { cache: redis(), api: { entry: locate('counter'), dependsOn: ['cache'] } },
  client: send(...requests),
  faults: 'none',
  checks: { 'requests-linearizable': true },
});

const resend = (ON_ERROR) => ({
  ...count(['post', '/cart'], ['get', '/cart']),
  services: {
    cache: redis(),
    api: { entry: locate('resending'), dependsOn: ['cache'], env: { ON_ERROR } },
  },
  checks: { 'requests-atomic': true },
});

const relay = (COUNTS) => ({
  ...order(),
  services: {
    mail: http({ '*': { status: 200 } }),
    api: { entry: locate('relay'), dependsOn: ['mail'], env: { COUNTS } },
  },
  checks: { 'requests-atomic': true, 'requests-linearizable': false },
});

const callGrpc = (RESPONSES) => ({
  services: {
    api: { entry: locate('grpc'), env: { RESPONSES } },
    caller: { entry: locate('grpc'), dependsOn: ['api'], env: { ROLE: 'caller' } },
  },
  clients: undefined,
  faults: [],
  duration: '5s',
});

export default Object.entries({
  'marked-but-charged': order('POST', 'mark'),
  'unused-key': {
    ...order('GET', 'mark'),
    client: send(['post', '/orders', { idempotencyKey: 'a' }], ['get', '/orders']),
  },
  undone: order('POST', 'undo'),
  'ignores-outage': resend('ignore'),
  'reports-outage': resend('report'),
  'never-at-rest': {
    ...order('GET', 'nothing'),
    services: {
      bank: http({ '*': { status: 200 } }),
      api: { entry: locate('renewals'), dependsOn: ['bank'] },
    },
  },
  'get-that-writes': count(['get', '/add'], ['get', '/count']),
  'stale-cache-with-heartbeat': {
    ...count(['post', '/add'], ['get', '/count'], ['post', '/add']),
    services: {
      cache: redis(),
      monitor: http({ '*': { status: 200 } }),
      api: { entry: locate('cached'), dependsOn: ['cache', 'monitor'] },
    },
  },
  'counts-tries': relay('tries'),
  'counts-failures': relay('failures'),
  'counts-signups-twice': relay('tries signups'),
  'grpc-hangs': callGrpc('2'),
  'grpc-streams': callGrpc('3'),
}).map(([name, options]) => simulation({ name, clients: 1, ...options }));
