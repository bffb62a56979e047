import { simulation } from 'splitbrain';
import { mongodb, postgres, redis } from 'splitbrain/services';

const schema = `create table orders (id serial, text text); create table log (id serial, text text);
  create table totals (sold int, attempts int); insert into totals values (0, 0)`;
const SERVERS = {
  redis: () => ({ redis: redis() }),
  postgres: () => ({ db: postgres({ server: true, schema }) }),
  mongodb: () => ({ db: mongodb() }),
};

function define(file, variants, stores, check, client) {
  return Object.entries(stores).flatMap(([STORE, createServers]) =>
    variants.split(' ').map((VARIANT) => {
      const servers = createServers();
      const entry = new URL(`${file}.mjs`, import.meta.url);
      const api = { entry, env: { STORE, VARIANT }, dependsOn: Object.keys(servers) };
      return simulation({
        name: `${file}-${VARIANT}-${STORE}`,
        services: { ...servers, api: { ...api, restart: 'always' } },
        clients: 1,
        client: ({ http }) => client(http, VARIANT),
        checks: { [check]: true },
        duration: '2s',
      });
    }),
  );
}

const order = (http) => http.post('api', '/orders');

async function orderAndRead(http) {
  await order(http);
  await http.get('api', '/log');
}

async function orderItem(http) {
  await http.post('api', '/orders', { item: 1 });
  await http.get('api', '/sold');
}

async function move(http) {
  await order(http);
  await http.get('api', '/shelves');
}

async function orderAndPay(http, variant) {
  const options = { cookies: true };
  if (variant === 'session') await http.post('api', '/login', {}, options);
  await http.post('api', '/orders', {}, options);
  if (variant === 'read') await http.get('api', '/invoice', options);
  else await http.post('api', '/payments', {}, options);
}

const [RACE, ATOMIC] = ['requests-linearizable', 'requests-atomic'];
const CACHE = { redis: () => ({ cache: redis() }) };

export default [
  ...define(
    'work',
    'insert update delete increment retry slow-retry cache',
    SERVERS,
    ATOMIC,
    order,
  ),
  ...define(
    'refusal',
    'logged status shown counted limited traced sold charged ordered pending',
    SERVERS,
    RACE,
    orderAndRead,
  ),
  ...define('halves', 'ledger fragile shown audited traced twice', SERVERS, ATOMIC, orderItem),
  ...define('moves', 'shown hidden', { redis: SERVERS.redis }, ATOMIC, move),
  ...define('cookie', 'write read session fixed', CACHE, ATOMIC, orderAndPay),
];
