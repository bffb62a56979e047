// Each request to /sell makes two commits. A request to /hold leaves a transaction open.
const { createServer } = require('node:http');

const { DRIVER = 'better-sqlite3', FILE = 'app.db', PRAGMAS = '', LAZY } = process.env;
const SCHEMA = `
  create table if not exists stock (id integer primary key, count integer, big integer, raw blob);
  create table if not exists sales (amount real);
  insert or ignore into stock values (1, 5, 9007199254740993, x'00ff')`;

function open() {
  const driver = require(DRIVER);
  const db = new (driver.DatabaseSync ?? driver.Database ?? driver)(FILE);
  db.exec(`${PRAGMAS}; ${SCHEMA}`);
  return db;
}

let db = LAZY ? null : open();
createServer((request, response) => {
  db ??= open();
  if (request.url === '/hold') db.exec('begin; update stock set count = 0');
  else db.exec('update stock set count = count - 1; insert into sales values (2.5)');
  response.end();
}).listen(3000);
