const { promisify } = require('node:util');
const sqlite3 = require('sqlite3').verbose();
const { show, showAsync, PRAGMAS } = require('./show.cjs');

/** Calls a method, and resolves to the arguments of its callback. */
const call = (target, method, ...args) =>
  new Promise((resolve, reject) => {
    target[method](...args, (error, ...results) => (error ? reject(error) : resolve(results)));
  });
const open = (...args) =>
  new Promise((resolve, reject) => {
    const db = new sqlite3.Database(...args, (error) => (error ? reject(error) : resolve(db)));
  });

async function main() {
  const db = new sqlite3.Database('app.db');
  show('new', () => [db.open, db.filename, db.mode, sqlite3.NOTADB, sqlite3.LIMIT_ATTACHED]);
  db.on('open', () => console.log('open', db.open));
  for (const name of PRAGMAS) await showAsync(name, () => call(db, 'get', `pragma ${name}`));
  await showAsync('missing', () => open('missing.db', sqlite3.OPEN_READONLY));

  db.serialize(() => {
    db.run('create table t (id integer primary key, a unique)');
    const insert = db.prepare('insert into t (a) values (?)');
    for (const a of ['x', 'y', 'x'])
      insert.run(a, function (error) {
        show('run', () => [error?.message, error?.code, error?.errno, this.lastID, this.changes]);
      });
    insert.finalize(() => console.log('finalized'));
    db.each(
      'select * from t',
      (...args) => show('each', () => args),
      (...args) => show('complete', () => args),
    );
  });
  await call(db, 'wait');

  const values = [
    1,
    2 ** 40,
    1.5,
    true,
    'a',
    null,
    undefined,
    Buffer.from('a'),
    new Date(5),
    /a/,
    1n,
  ];
  for (const value of values)
    await showAsync('bind', () => call(db, 'get', 'select typeof(?1) t, ?1 v', [value]));
  for (const args of [
    ['select $a a, :b b, ?3 c', { $a: 1, ':b': 2, 3: 3 }],
    ['select $a a', { a: 1 }],
    ['select ? a', 1, 2],
    ['select ? a, ? b', 1],
    ['select "text" a; select 2'],
    ['select 1 where 0'],
    ['selec'],
    ['-- nothing'],
  ])
    for (const method of ['get', 'all']) await showAsync(method, () => call(db, method, ...args));
  await showAsync('map', () => call(db, 'map', 'select * from t'));
  await showAsync('exec', () =>
    call(db, 'exec', "insert into t values (3, 'z'); insert into u values (1)"),
  );

  const select = db.prepare('select id from t where id > ?', 1);
  for (const method of ['get', 'get', 'get', 'get', 'reset', 'get', 'all'])
    await showAsync(method, () => call(select, method));
  await showAsync('close too early', () => call(db, 'close'));
  await call(select, 'finalize');
  await showAsync('after finalize', () => call(select, 'get'));
  await showAsync(
    'error event',
    () => new Promise((_, reject) => db.prepare('selec').on('error', reject)),
  );

  const events = [];
  db.on('trace', (sql) => events.push(sql)).on('change', (...args) => events.push(args.join()));
  await call(db, 'run', 'update t set a = ? where id = 3', 'w');
  await promisify(setTimeout)(20);
  show('events', () => events.sort());

  const other = await open('app.db');
  await call(db, 'exec', 'begin immediate');
  setTimeout(() => db.exec('commit'), 30);
  await showAsync('waits for the lock', () =>
    call(other, 'exec', 'insert into t (a) values (1); insert into t (a) values (2)'),
  );
  await call(db, 'exec', 'begin immediate');
  other.configure('busyTimeout', 20);
  await showAsync('times out', () => call(other, 'run', 'delete from t'));
  await call(db, 'exec', 'commit');

  const backup = db.backup('backup.db');
  await showAsync('step', async () => [
    await call(backup, 'step', 1),
    backup.remaining,
    backup.pageCount,
  ]);
  await showAsync('step', async () => [
    await call(backup, 'step', -1),
    backup.completed,
    backup.failed,
  ]);
  await call(backup, 'finish');
  await showAsync('copy', async () => call(await open('backup.db'), 'all', 'select * from t'));

  const mode = sqlite3.OPEN_READWRITE | sqlite3.OPEN_CREATE | sqlite3.OPEN_URI;
  const [one, two] = await Promise.all(
    [1, 2].map(() => open('file:m?mode=memory&cache=shared', mode)),
  );
  await call(one, 'exec', 'create table shared (a)');
  await showAsync('shared memory', () => call(two, 'all', 'select * from shared'));
  show('cached', () => sqlite3.cached.Database('c.db') === sqlite3.cached.Database('c.db'));

  db.on('close', () => console.log('close', db.open));
  await call(db, 'close');
  await showAsync('closed', () => call(db, 'get', 'select 1'));
}

main();
