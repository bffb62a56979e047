const { postgresClient } = require('./postgres-client.cjs');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Increments a value with read-modify-write, in a slow transaction. */
async function count(name) {
  const { ask } = postgresClient('db');
  await ask('begin');
  const [holder] = await ask('select holder from seat where id = 1');
  await wait(200);
  const [code] = await ask(`update seat set holder = ${Number(holder) + 1} where id = 1`);
  await ask('commit');
  console.log(name, code ?? 'done');
}

async function run() {
  const { ask } = postgresClient('db');
  await ask('insert into seat (holder) values (0)');
  await Promise.all([count('a'), count('b'), count('c')]);
  console.log((await ask('select holder from seat')).join(' '));
  process.exit();
}

void run();
