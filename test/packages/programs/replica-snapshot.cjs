// Holds a snapshot on the replica while the primary replaces the row, and then drops the table.
const { setTimeout: sleep } = require('node:timers/promises');
const { Client } = require('pg');

async function main() {
  const [primary, replica] = ['db', 'db-replica'].map(
    (host) => new Client({ host, user: 'postgres' }),
  );
  await Promise.all([primary.connect(), replica.connect()]);
  if (process.argv[2] === 'migrate') {
    await primary.query('create table counter as select 0 as value');
    await Promise.all([primary.end(), replica.end()]);
    return;
  }
  const read = async () => {
    await sleep(200);
    console.log((await replica.query('select value from counter')).rows[0].value);
  };
  await replica.query('begin isolation level repeatable read');
  await read();
  await primary.query('update counter set value = 1');
  await primary.query('vacuum counter');
  await read();
  await replica.query('commit; begin');
  await read();
  await primary.query('drop table counter');
  await read();
}

main();
