const { postgresClient } = require('./postgres-client.cjs');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Updates two rows in sequence, in one transaction. */
async function take(name, first, second) {
  const { ask } = postgresClient('db');
  await ask('begin');
  await ask(`update seat set holder = 1 where id = ${first}`);
  await wait(200);
  const [code] = await ask(`update seat set holder = 1 where id = ${second}`);
  await ask('commit');
  console.log(name, code ?? 'done');
}

async function run() {
  await postgresClient('db').ask('insert into seat (holder) values (0), (0)');
  await Promise.all([take('a', 1, 2), take('b', 2, 1)]);
  process.exit();
}

void run();
