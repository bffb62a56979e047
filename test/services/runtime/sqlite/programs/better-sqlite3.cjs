const fs = require('node:fs');
const Database = require('better-sqlite3');
const { show, showAsync, PRAGMAS } = require('./show.cjs');

const db = new Database('app.db');
const simple = (connection, name) => connection.pragma(name, { simple: true });
const value = (sql, ...args) =>
  db
    .prepare(sql)
    .pluck()
    .get(...args);

show('defaults', () => PRAGMAS.map((name) => simple(db, name)));
show('properties', () => [db.name, db.open, db.memory, db.readonly, db.inTransaction]);
show('WAL', () =>
  ['journal_mode = wal', 'user_version', 'synchronous'].map((name) => simple(db, name)),
);
show('reopened WAL', () => simple(new Database('app.db'), 'synchronous'));
show('explicit FULL', () => {
  const other = new Database('full.db').exec('PRAGMA synchronous=FULL; PRAGMA journal_mode=WAL');
  return simple(other, 'synchronous');
});
db.exec(`create table users (id integer primary key, name text unique not null, age check (age > 0));
  create table posts (user references users, body blob)`);

const insert = db.prepare('insert into users (name, age) values (?, ?)');
show('run', () => [insert.run('ann', 3), insert.run(['bö\0b', 2n ** 60n])]);
for (const args of [['ann', 1], [null, 1], ['x', 0], ['x'], [1, 2, 3], [true, 1], [2n ** 64n, 1]])
  show('failing run', () => insert.run(...args));
show('foreign key', () => db.exec('insert into posts values (9, null)'));
show('error class', () => {
  try {
    return db.prepare('select "nothing"');
  } catch (error) {
    return [error instanceof Database.SqliteError, error.code];
  }
});
for (const sql of ['', 'select 1; select 2', 'select 1; -- done', 'selec', 7])
  show('prepare', () => db.prepare(sql).source);
for (const args of [[{ a: 1, b: 'x' }, 3], [{ a: 1 }, 3], [3], [new Date(0), 3], [{ a: 1, b: 2 }]])
  show('named', () => db.prepare('select @a a, $b b, :a c, ? d').get(...args));
show('types', () =>
  [1, 1n, '', Buffer.alloc(0), undefined].map((v) => value('select typeof(?)', v)),
);
show('blob', () => value('select ?', new Uint8Array([1, 2, 3]).subarray(1)));

const select = db.prepare('select id, name, age, 1 + 1 as two from users order by id');
show('shapes', () => [
  select.get(),
  select.raw().all(),
  select.pluck().all(),
  select.expand().get(),
]);
show('bigint', () => select.expand(false).safeIntegers().all());
show('columns', () => [select.columns(), select.reader, select.readonly, insert.reader]);
show('no data', () => insert.get());
show('no data', () => insert.raw());
show('bound', () => db.prepare('select ?').bind(1).get(2));
for (const row of select.iterate()) {
  show('iterating', () => [row.id, select.busy, value('select 1')]);
  show('write while iterating', () => insert.run('x', 1));
  show('reuse while iterating', () => select.all());
  break;
}
show('returning', () => db.prepare("insert into users (name) values ('cy') returning *").all());
show('schema change', () => {
  const all = db.prepare('select * from users');
  all.get();
  db.exec('alter table users add email');
  return all.get();
});

const add = db.transaction((name) => {
  insert.run(name, 1);
  show('nested', () => db.transaction(() => insert.run('ann', 1))());
  if (name === 'undone') throw new Error('stop');
  return db.inTransaction;
});
show('commit', () => add.immediate('kept'));
show('rollback', () => add('undone'));
show('names', () => value('select group_concat(id) from users'));

db.function('twice', { deterministic: true }, (n) => n * 2);
db.function('list', { varargs: true, safeIntegers: true }, (...args) =>
  args.map((a) => typeof a).join(),
);
db.function('fail', () => JSON.parse('null').x);
db.function('invalid', () => ({}));
db.function('reenter', () => value('select 1'));
db.aggregate('total', { start: 0, step: (sum, n) => sum + n, inverse: (sum, n) => sum - n });
db.aggregate('names', { start: () => [], step: (all, n) => void all.push(n), result: String });
db.table('series', {
  columns: ['n'],
  *rows(from, to) {
    for (let n = from; n <= (to ?? from); n += 1) yield { n };
  },
});
db.table('words', (text) => ({
  columns: ['word'],
  *rows() {
    yield* text.split(' ').map((word) => [word]);
  },
}));
db.exec('create virtual table greeting using words(hello there)');
for (const sql of [
  "twice(4), list(1, 1.5, 'a', x'00', null)",
  'twice(1, 2)',
  'fail()',
  'invalid()',
  'reenter()',
  'total(id), names(id) from users group by id % 2',
  'total(id), names(id) from users where 0',
  'total(id) over (rows 1 preceding) from users',
  'n, rowid from series(2, 4)',
  'n from series(7)',
  'n from series where "$1" > 1',
  'word from greeting',
  `json_extract('{"a":[1,2]}', '$.a[1]'), '{"a":1}' ->> 'a', sqrt(4)`,
  "datetime(86400 * 59, 'unixepoch', 'localtime')",
  'length(zeroblob(20000000) || 1)',
])
  show(sql, () => db.prepare(`select ${sql}`).raw().all());
db.exec(
  "create virtual table docs using fts5(text); insert into docs values ('one two'), ('three')",
);
show('FTS5', () => value("select highlight(docs, 0, '[', ']') from docs where docs match 'two'"));

show('attach', () => {
  db.prepare('attach ? as other').run('other.db');
  db.transaction(() => db.exec('create table other.t (a); delete from docs'))();
  return [simple(db, 'other.page_size'), simple(db, 'other.synchronous')];
});
const count = (connection) => connection.prepare('select count(*) from users').pluck().get();
show('vacuum into', () => (db.exec("vacuum into 'copy.db'"), count(new Database('copy.db'))));
show('serialize', () => count(new Database(new Database('copy.db').serialize())));
show('read-only', () => new Database('copy.db', { readonly: true }).exec('delete from users'));
show('must exist', () => new Database('missing.db', { fileMustExist: true }));
show('folder', () => new Database('.'));
fs.writeFileSync('text.db', 'This is not a database. '.repeat(50));
show('not a database', () => count(new Database('text.db')));
show('moved', () => {
  const moved = new Database('moved.db').exec('create table t (a)');
  fs.unlinkSync('moved.db');
  return moved.exec('insert into t values (1)');
});
show('defensive', () => db.exec('delete from docs_data'));
show(
  'temporary file',
  () =>
    new Database('').exec(
      'pragma temp_store = file; pragma cache_size = 1; create temp table t as select zeroblob(99999)',
    ).open,
);

for (const mode of ['delete', 'wal']) {
  const [one, two] = [1, 2].map(() => new Database(`${mode}.db`, { timeout: 5 }));
  one.exec(
    `pragma journal_mode = ${mode}; create table users (a); begin; insert into users values (1)`,
  );
  show(`${mode}: second writer`, () => two.exec('insert into users values (2)').open);
  show(`${mode}: reader`, () => count(two.exec('begin')));
  show(`${mode}: commit`, () => one.exec('commit').inTransaction);
  show(`${mode}: old snapshot`, () => two.exec('insert into users values (2)').open);
  one.close();
  two.close();
}

const logged = new Database(':memory:', { verbose: (sql) => console.log('verbose', sql) });
logged.exec('create table t (a); insert into t values (1)').prepare('select ?').get('x');
logged.close();
show('closed', () => logged.exec('select 1'));

showAsync('backup', async () => {
  const progress = [];
  const result = await db.backup('backup.db', {
    progress: (p) => (progress.push(p.remainingPages), 5),
  });
  db.close();
  return [result, progress, count(new Database('backup.db')), fs.existsSync('delete.db-journal')];
});
