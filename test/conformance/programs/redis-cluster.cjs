// Prints what a client sees of a Redis Cluster with three masters, whose replicas are nodes 3 to 5.
// Addresses and node IDs are replaced by positions. The line `kill 1` asks the test to kill node 1.
const { setTimeout: sleep } = require('node:timers/promises');
const Redis = require('ioredis');

const addresses = process.env.NODES.split(',');
const seeds = addresses
  .map((address) => address.split(':'))
  .map(([host, port]) => ({ host, port: Number(port) }));
const connect = (at) => new Redis({ ...seeds[at], protocol: 2 }).on('error', () => {});
const nodes = seeds.map((_, at) => connect(at));
let ids = [];

function print(label, value) {
  let text = JSON.stringify(value);
  for (const names of [addresses, ids])
    for (const [at, name] of names.entries()) text = text.replaceAll(name, `node${at}`);
  console.log(`${label} -> ${text}`);
}

const send = (client, argv) => client.call(...argv).catch(({ message }) => message);
const ask = (at, line) => send(nodes[at], line.split(' '));

async function show(at, ...lines) {
  for (const line of lines)
    print(
      `${at} ${line}`,
      await ask(
        at,
        line.replace(/#(\d)/, (_, node) => ids[node]),
      ),
    );
}

async function until(isDone) {
  while (!(await isDone())) await sleep(20);
}

async function getLayout(at) {
  const ranges = await ask(at, 'CLUSTER SLOTS');
  return ranges.map(([first, last, ...owners]) => [first, last, ...owners.map(([, , id]) => id)]);
}

const isUp = async (at) => (await ask(at, 'CLUSTER INFO')).includes('cluster_state:ok');

async function waitForOwner(slot, owner, observers) {
  for (const at of observers)
    await until(async () => {
      const range = (await getLayout(at)).find(([first, last]) => first <= slot && slot <= last);
      return range?.[2] === ids[owner] && isUp(at);
    });
}

/** The keys b, c and a belong to the masters 0, 1 and 2. */
async function redirections() {
  await show(0, 'SET b 1', 'SET c 1', 'MGET b c', 'MSET {b}1 1 {b}2 2', 'GET', 'DBSIZE');
  await show(0, 'SELECT 1', 'SELECT 0', 'SWAPDB 0 1', 'MOVE b 1', 'REPLICAOF NO ONE');
  for (const key of ['a{b}c', '{}b', '{b', 'x{b}{c}', '{{b}}', 'é'])
    await show(0, `CLUSTER KEYSLOT ${key}`);
  await show(0, 'MULTI', 'SET b 2', 'SET c 2', 'EXEC', 'MULTI', 'SET b 3', 'SET f 3', 'EXEC');
  await show(0, "EVAL return(redis.call('get','c')) 0", "EVAL return(redis.call('get','f')) 1 b");
  await show(
    0,
    'EVAL return(1) 1 c',
    'EVAL return(1) 2 b c',
    "EVAL_RO return(redis.call('del','b')) 1 b",
  );
  await show(
    0,
    'CLUSTER FAILOVER',
    'CLUSTER NOPE',
    'CLUSTER SLOTS 1',
    'CLUSTER COUNTKEYSINSLOT 16384',
  );
  await until(async () => (await ask(0, 'WAIT 1 100')) === 1);
  await show(
    3,
    'GET b',
    'READONLY',
    'GET b',
    'GET c',
    'SET b 2',
    "EVAL return(redis.call('del','b')) 1 b",
  );
  await show(3, 'FLUSHALL', 'READWRITE', 'GET b', 'CLUSTER SETSLOT 1 STABLE');
}

async function randomCommands() {
  for (const argv of JSON.parse(process.env.COMMANDS)) {
    const reply = await send(nodes[3], argv);
    print(JSON.stringify(argv), /^(?:MOVED|CROSSSLOT)/.test(reply) ? reply : 'not redirected');
  }
}

async function migration() {
  const migrate = async (...rest) =>
    print(
      `MIGRATE ${rest}`,
      await send(nodes[0], ['MIGRATE', seeds[1].host, seeds[1].port, '', 0, 60_000, ...rest]),
    );
  const shard = connect(0);
  await shard.ssubscribe('b');
  await show(0, 'SPUBLISH b hello', 'SPUBLISH c hello', 'PUBSUB SHARDCHANNELS', 'PEXPIRE b 900000');
  const blocked = send(connect(0), ['BLPOP', '{b}list', '0']);
  await until(async () => (await ask(0, 'INFO clients')).includes('blocked_clients:1'));
  await show(1, 'CLUSTER SETSLOT 3300 MIGRATING #0', 'CLUSTER SETSLOT 3300 IMPORTING #0');
  await show(0, 'CLUSTER SETSLOT 3300 MIGRATING #4', 'CLUSTER SETSLOT 3300 MIGRATING #1');
  await show(0, 'CLUSTER COUNTKEYSINSLOT 3300', 'GET b', 'GET {b}new');
  await migrate('COPY', 'KEYS', 'b');
  await migrate('KEYS', 'b');
  await migrate('REPLACE', 'KEYS', 'b');
  await migrate('KEYS', 'b');
  await show(0, 'GET b', 'MGET b {b}1', 'CLUSTER SETSLOT 3300 NODE #1');
  await show(1, 'GET b', 'ASKING', 'GET b', 'GET b', 'ASKING', 'MGET b {b}1');
  await show(1, 'ASKING', 'MULTI', 'GET b', 'PERSIST b', 'EXEC');
  await migrate('KEYS', '{b}1', '{b}2');
  for (const at of [1, 0]) await show(at, 'CLUSTER SETSLOT 3300 NODE #1');
  await waitForOwner(3300, 1, [0, 1, 2, 3, 4, 5]);
  await show(0, 'GET b', 'PUBSUB SHARDCHANNELS');
  await show(1, 'MGET b {b}1 {b}2');
  print('BLPOP', await blocked);
}

async function publishing() {
  const subscriber = connect(5);
  const received = [];
  await subscriber.on('message', (_, text) => received.push(text)).subscribe('news');
  print(
    'PUBLISH',
    await Promise.all([1, 2, 3, 4, 5].map((text) => ask(2, `PUBLISH news ${text}`))),
  );
  await ask(2, 'PUBLISH news end');
  await until(() => received.includes('end'));
  print('received', received);
}

async function failovers() {
  const cluster = new Redis.Cluster(seeds, { redisOptions: { protocol: 2 } }).on('error', () => {});
  const increment = (key) =>
    cluster.incr(key).then(
      () => true,
      () => false,
    );
  await until(() => increment('a'));
  await until(async () => (await ask(2, 'WAIT 1 100')) === 1);
  await show(5, 'CLUSTER FAILOVER');
  let count = 1;
  await until(async () => {
    if (await increment('a')) count += 1;
    return (await ask(2, 'ROLE'))[0] === 'slave';
  });
  await waitForOwner(16_000, 5, [0, 1, 2, 3, 4, 5]);
  print('lost in a planned failover', count - Number(await cluster.get('a')));
  await show(2, 'GET a');

  await until(
    async () => (await ask(1, 'SET c kept')) === 'OK' && (await ask(1, 'WAIT 1 100')) === 1,
  );
  for (const node of nodes) await node.config('SET', 'cluster-node-timeout', 1_000);
  console.log('kill 1');
  await waitForOwner(7_365, 4, [0, 4, 5]);
  await until(() => increment('{c}count'));
  print('after the failover', await cluster.get('c'));
  const flags = (await ask(0, 'CLUSTER NODES')).split('\n').find((line) => line.startsWith(ids[1]));
  print('flags', flags.split(' ')[2]);

  console.log('kill 4');
  await until(async () => !(await isUp(0)));
  await show(0, 'GET f', 'SET f 1', 'PING');
}

(async () => {
  ids = await Promise.all(nodes.map((_, at) => ask(at, 'CLUSTER MYID')));
  for (const step of [redirections, randomCommands, migration, publishing, failovers]) await step();
  console.log('done');
  process.exit(0);
})();
