const { postgresClient } = require('./postgres-client.cjs');

async function run() {
  const before = postgresClient('db');
  await before.ask('insert into seat (holder) values (1)');
  await before.ask('begin');
  await before.ask('insert into seat (holder) values (2)');
  console.log(await before.closed);
  await new Promise((resolve) => setTimeout(resolve, 1_000));
  console.log((await postgresClient('db').ask('select holder from seat')).join(' '));
  process.exit();
}

void run();
