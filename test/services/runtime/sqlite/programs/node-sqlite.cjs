const { DatabaseSync, backup, constants } = require('node:sqlite');
const { show, showAsync, PRAGMAS } = require('./show.cjs');

const db = new DatabaseSync('app.db');
const get = (sql, ...args) => db.prepare(sql).get(...args);

show('defaults', () => PRAGMAS.map((name) => Object.values(get(`pragma ${name}`))[0]));
show('WAL', () => [get('pragma journal_mode = wal'), get('pragma synchronous')]);
show('state', () => [
  db.isOpen,
  db.isTransaction,
  db.location().endsWith('/app.db'),
  db.location('temp'),
]);
db.exec('create table t (id integer primary key, a text unique)');
const insert = db.prepare('insert into t (a) values (?)');
show('run', () => [
  insert.run('x').changes,
  insert.run('y').lastInsertRowid,
  insert.expandedSQL,
  insert.sourceSQL,
]);
show('unique', () => insert.run('x'));
show('run with rows', () => db.prepare("insert into t (a) values ('r') returning a").run().changes);
for (const args of [
  ['select "x"'],
  ['select typeof(?) a, typeof(?) b, ? c', 1, 2n, Buffer.from('a')],
  ['select ? a, ? b', 1],
  ['select ? a', 1, 2],
  ['select ? a', undefined],
  ['select ? a', true],
  ['select ?, ?', 1, {}],
  ['select ? a', 2n ** 70n],
  ['select ? a', 2n ** 60n],
  ['select ?2 a, ?1 b', 1, 2],
  ['select :a a, ? b, $c c', { a: 1, $c: 3 }, 2],
  ['select :a a', { b: 1 }],
  ['select :a, $a', { a: 1 }],
  ['select 1 where 0'],
  [7],
])
  show('get', () => get(...args));

const select = db.prepare('select id, a, 1 one from t');
show('iterate', () => [select.iterate().next(), [...select.iterate()], select.columns()]);
select.setReadBigInts(true);
select.setReturnArrays(true);
show('settings', () => select.all());
show('settings', () => select.setReadBigInts(1));

db.function('twice', (n) => n * 2);
db.function('types', { varargs: true, useBigIntArguments: true }, (...all) =>
  all.map((a) => typeof a).join(),
);
db.function('fail', () => JSON.parse('null').x);
db.function('invalid', () => ({}));
db.function('nested', () => get('select 5 n').n);
db.aggregate('total', { start: 0, step: (sum, n) => sum + n, result: String });
for (const sql of [
  'twice(2)',
  'twice()',
  "types(1, x'00')",
  'fail()',
  'invalid()',
  'nested()',
  'total(id) from t',
])
  show(sql, () => get(`select ${sql}`));

show('options', () => {
  const other = new DatabaseSync(':memory:', {
    open: false,
    enableForeignKeyConstraints: false,
    enableDoubleQuotedStringLiterals: true,
    timeout: 7,
  });
  show('not open', () => other.exec(''));
  other.open();
  return other.prepare('select "x", * from pragma_foreign_keys, pragma_busy_timeout').get();
});
show('options', () => new DatabaseSync(':memory:', { readOnly: 1 }));
show('path', () => new DatabaseSync());
show('read-only', () => new DatabaseSync('app.db', { readOnly: true }).exec('delete from t'));
show('URI', () => new DatabaseSync('file:missing.db?mode=ro'));
show('extension', () => db.loadExtension('x'));

show('session', () => {
  const session = db.createSession({ table: 't' });
  insert.run('z');
  const other = new DatabaseSync(':memory:');
  other.exec('create table t (id integer primary key, a text)');
  const changes = session.changeset();
  const onConflict = () => constants.SQLITE_CHANGESET_OMIT;
  const results = [{ filter: () => false }, {}, {}, { onConflict }].map((options) =>
    other.applyChangeset(changes, options),
  );
  session.close();
  return [results, other.prepare('select * from t').all()];
});

const sql = db.createTagStore(1);
show('tags', () => [sql.get`select ${1} a`, sql.all`select ${'b'} b`, sql.size, sql.capacity]);
show('limits', () => ((db.limits.attach = 3), db.limits.attach));
show('image', () => {
  const [one, two] = [1, 2].map(() => new DatabaseSync(':memory:'));
  one.exec('create table u (a); insert into u values (1)');
  two.deserialize(one.serialize());
  return two.prepare('select * from u').all();
});
db.setAuthorizer((action) => (action === constants.SQLITE_DELETE ? constants.SQLITE_DENY : 0));
show('authorizer', () => db.exec('select 1; delete from t'));
db.setAuthorizer(null);
show('array buffer', () =>
  db.prepare('select quote(?) a, quote(?) b').get(new ArrayBuffer(1), new ArrayBuffer(2)),
);

showAsync('backup', async () => {
  const pages = await backup(db, 'backup.db', {
    rate: 1,
    progress: (p) => show('progress', () => p),
  });
  db.close();
  show('closed', () => select.all());
  show('closed', () => db.close());
  return [pages, new DatabaseSync('backup.db').prepare('select count(*) n from t').get()];
});
