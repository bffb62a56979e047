const { once } = require('node:events');
const mysql = require('mysql2/promise');

const connect = () => mysql.createConnection(process.env.URL ?? 'mysql://root@db/bank');

/** Prints how long the result took, in whole seconds. */
async function time(promise) {
  const start = Date.now();
  const result = await promise;
  console.log(`${Math.round((Date.now() - start) / 1000)} s ${result}`);
}

async function main() {
  const [a, b] = [await connect(), await connect()];
  const ask = (sql) =>
    time(
      a.query(sql).then(
        ([[row]]) => JSON.stringify(row),
        ({ errno }) => errno,
      ),
    );
  await ask('select @@innodb_lock_wait_timeout');
  await ask('select sleep(2)');
  await b.query("select get_lock('job', 5)");
  await ask("select get_lock('job', 1) as got");
  setTimeout(() => b.query("select release_lock('job')"), 1000);
  await ask("select get_lock('job', 30) as got");
  await b.query('begin');
  await b.query('select * from account for update');
  await a.query('set innodb_lock_wait_timeout = 2');
  await ask('select * from account for update');
  await a.query('set session max_statement_time = 1');
  await ask('select * from account for update');
  await ask('select sleep(5)');
  await ask('select sleep(0 * id) from account');
  await a.query('set wait_timeout = 2');
  await time(once(a.connection, 'error').then(() => 'closed'));
  await b.end();
}

void main();
