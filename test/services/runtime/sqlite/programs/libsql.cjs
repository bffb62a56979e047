const assert = require('node:assert');
const Database = require('libsql');
const AsyncDatabase = require('libsql/promise');
const { show, showAsync, PRAGMAS } = require('./show.cjs');

const db = new Database('file:app.db');
const all = (sql, ...args) => db.prepare(sql).all(...args);
const run = (sql, ...args) => ({ ...db.prepare(sql).run(...args), duration: 0 });

show('defaults', () => PRAGMAS.flatMap((name) => db.pragma(name)));
show('WAL', () => [db.pragma('journal_mode = wal'), db.pragma('synchronous')]);
db.exec('create table t (a unique, b text)');
show('run', () => [run('insert into t values (?, ?)', 1, 'x'), run('create table u (a)')]);
show('unique', () => run('insert into t values (?, ?)', 1, 'x'));
show('unique', () => all('insert into t values (?, ?) returning a', 1, 'x'));
for (const args of [
  ['select typeof(?) a, typeof(?) b, hex(?) c', 1, 2n, Buffer.from('a')],
  ['select ? a, ? b', 1],
  ['select ? a', 1, 2],
  ['select ? a', [undefined]],
  ['select ? a', [{}]],
  ['select ? a', null],
  ['select ? a', 2n ** 70n],
  ['select :a a, @b b, $c c', { a: 1, b: 2, z: 3 }],
  ['select :a a; select 2', 1],
])
  show('all', () => all(...args));
show('get', () => ({ ...db.prepare("select x'01' a").get(), _metadata: null }));
show('blob', () => all("select x'01' a")[0].a instanceof ArrayBuffer);
show('double quotes', () => assert.throws(() => all('select "x"'), /no such column/));
show('no row', () => db.prepare('select 1 where 0').get());
show('raw', () => db.prepare("select x'01', 1").raw().safeIntegers().all());
show('raw', () => db.prepare('delete from t').raw());
show('empty', () => run(''));
show('columns', () => db.prepare('select b, 1 from t').columns());
show(
  'batches',
  () => all('with n (i) as (select 1 union select i + 1 from n limit 250) select i from n').length,
);
show('transaction', () => db.transaction(() => [run('delete from t'), db.inTransaction])());
show('missing folder', () => new Database('missing/app.db'));
show('busy', () => {
  db.exec('begin immediate');
  new Database('app.db', { timeout: 5 }).exec('delete from t');
});
db.exec('commit');
db.authorizer({ t: Database.Authorization.ALLOW });
show('allowed', () => all('select * from t'));
show('denied', () => all('select * from u'));
db.close();
show('closed', () => db.exec('select 1'));

showAsync('promises', async () => {
  const other = new AsyncDatabase('app.db');
  await other.exec("insert into t values (2, 'y')");
  await showAsync('error', () => other.exec('selec'));
  return (await other.prepare('select * from t where a = ?')).all(2);
});
