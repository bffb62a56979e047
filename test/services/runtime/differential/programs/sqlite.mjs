// The checks and diagnostics of `node:sqlite`.
import { subscribe } from 'node:diagnostics_channel';
import { backup, DatabaseSync } from 'node:sqlite';

import { print } from '../support/helpers.mjs';

async function probe(name, work) {
  using database = new DatabaseSync(':memory:');
  database.exec('CREATE TABLE t (id INTEGER PRIMARY KEY); INSERT INTO t VALUES (1), (2)');
  try {
    print(name, await work(database));
  } catch ({ code, message }) {
    print(name, code, message);
  }
}

await probe('no statement', (db) => db.prepare('-- comment'));
await probe('persistent', (db) => db.prepare('SELECT 1', { persistent: 1 }));
await probe('large rowid', (db) => db.prepare('INSERT INTO t VALUES (?)').run(2n ** 60n));
await probe('negative limit', (db) => (db.limits.length = -1));
await probe('fractional limit', (db) => (db.limits.length = 1.5));
await probe('limits option', () => new DatabaseSync(':memory:', { limits: { length: -1 } }));
await probe('backup rate', (db) => backup(db, ':memory:', { rate: 0 }));
await probe('empty image', (db) => db.deserialize(new Uint8Array(0)));
await probe('statement after deserialize', (db) => {
  const statement = db.prepare('SELECT id FROM t');
  db.deserialize(db.serialize());
  return statement.get();
});
for (const method of ['run', 'get', 'all', 'iterate'])
  await probe(`iterator after ${method}`, (db) => {
    const statement = db.prepare('SELECT id FROM t');
    const rows = statement.iterate();
    rows.next();
    statement[method]();
    return rows.next();
  });

await probe('own placeholder in a tag', (db) => db.createTagStore().get`SELECT ${1}, ?`);
await probe('tag after reopening', (db) => {
  const store = db.createTagStore();
  const select = () => store.get`SELECT ${1} AS one`;
  select();
  db.close();
  db.open();
  return select();
});

const actions = {
  close: (db) => db.close(),
  deserialize: (db) => db.deserialize(db.serialize()),
  'same statement': (_, statement) => statement.get(),
  'other statement': (db) => db.prepare('SELECT max(id) AS id FROM t').get().id,
};
for (const [name, action] of Object.entries(actions))
  await probe(`${name} in a function`, (db) => {
    db.function('f', () => action(db, statement));
    const statement = db.prepare('SELECT f()');
    return statement.get();
  });
await probe('query in an authorizer', (db) => {
  db.setAuthorizer(() => db.exec('SELECT 1'));
  return db.prepare('SELECT 1');
});

await probe('channel', (db) => {
  const queries = [];
  subscribe('sqlite.db.query', ({ sql, database, duration }) =>
    queries.push([sql, database === db, typeof duration]),
  );
  db.exec('SELECT 1;SELECT 2');
  db.prepare('SELECT id FROM t WHERE id > ?').get(0n);
  db.prepare('SELECT id FROM t').all();
  return queries;
});
