const { postgresClient } = require('./postgres-client.cjs');

const { ask } = postgresClient('db');

async function run() {
  for (const sql of [
    'select now()',
    'select random(), gen_random_uuid()',
    'insert into seat (holder) values (7) returning id, holder',
    'select 1 / 0',
    'create table more as select n, random() as r from generate_series(1, 200) n',
    'select sum(r), min(xmin::text) from more',
    'select pg_sleep(2)',
  ])
    console.log((await ask(sql)).join(' '));
  process.exit();
}

void run();
