import { simulation } from 'splitbrain';
import { redis } from 'splitbrain/services';

function define(file, variants, check, client, server = 'redis') {
  const entry = new URL(`${file}.mjs`, import.meta.url);
  return variants.split(' ').map((VARIANT) =>
    simulation({
      name: `${file}-${VARIANT}`,
      services: {
        [server]: redis(),
        api: { entry, env: { VARIANT }, dependsOn: [server], restart: 'always' },
      },
      clients: 1,
      client: ({ http }) => client(http, VARIANT),
      checks: { [check]: true },
      duration: '2s',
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

async function orderAndPay(http, variant) {
  const options = { cookies: true };
  if (variant === 'session') await http.post('api', '/login', {}, options);
  await http.post('api', '/orders', {}, options);
  await http.post('api', '/payments', {}, options);
}

const [RACE, ATOMIC] = ['requests-linearizable', 'requests-atomic'];

export default [
  ...define('work', 'increment slow-retry cache', ATOMIC, order),
  ...define('refusal', 'status charged', RACE, orderAndRead),
  ...define('halves', 'traced twice', ATOMIC, orderItem),
  ...define('cookie', 'session fixed', ATOMIC, orderAndPay, 'cache'),
];
