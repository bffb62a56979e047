// Listens at once, and creates its tables in the background.
const { createServer } = require('node:http');
const { createRequire } = require('node:module');

const requireDriver = createRequire(require.resolve('../../conformance/package.json'));

const [kind, mode] = process.argv.slice(2);
const pool =
  kind === 'postgres'
    ? new (require('pg').Pool)({ host: 'db', user: 'postgres' })
    : requireDriver('mysql2/promise').createPool('mysql://root@db/test');

async function createTables() {
  for (let index = 1; index <= 10; index += 1) await pool.query(`create table t${index} (id int)`);
  while (mode === 'poll') await pool.query('select 1');
}

createTables();
createServer((_, response) => {
  pool.query('select * from t10').then(
    () => response.end(),
    () => response.writeHead(500).end(),
  );
}).listen(3000);
