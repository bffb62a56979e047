import { join } from 'node:path';

import { describe, expect, test } from 'vitest';

import {
  restartBy,
  runProject,
  type ProjectOptions,
} from '../services/runtime/isolation/run-project.ts';

const PACKAGES = join(import.meta.dirname, 'node_modules');
const PRELUDE = `
  const Database = require('better-sqlite3');
  const sqlite3 = require('sqlite3');
  const print = (db, sql) => console.log(...db.prepare(sql).raw().get());
  const attempt = (work) => { try { work(); } catch (error) { console.log(error.code, Math.round(performance.now() / 1000)); } };`;

const run = (source: string, options: ProjectOptions = {}) =>
  runProject({ app: `${PRELUDE}\n${source}` }, { packages: PACKAGES, untilMs: 9_000, ...options });

test('time and randomness follow the simulation', async () => {
  const app = `setTimeout(() => {
    const db = new Database();
    print(db, "select current_timestamp, datetime('now', 'localtime')");
    print(db, 'select hex(randomblob(8)), random()');
  }, 2000);`;
  const { lines, hash } = await run(app);
  expect(lines[0]).toBe('app 2026-01-01 00:00:02 2026-01-01 00:00:02');
  expect(await run(app)).toMatchObject({ lines, hash });
  expect((await run(app, { seed: '2' })).lines[1]).not.toBe(lines[1]);
});

test('a busy timeout takes simulated time', async () => {
  const { lines } = await run(`
    new Database('app.db').exec('begin exclusive');
    attempt(() => new Database('app.db').exec('create table t (a)'));`);
  expect(lines).toEqual(['app SQLITE_BUSY 5']);
});

test('waiting sqlite3 connections can occupy every thread, as in Node.js', async () => {
  const app = (waiting: number): string => `
    const holder = new sqlite3.Database('app.db');
    const others = Array.from({ length: ${waiting} }, () => new sqlite3.Database('app.db'));
    holder.exec('begin immediate', () => {
      for (const db of others) db.exec('begin immediate; commit', (error) => error && console.log(error.code));
      setTimeout(() => holder.exec('commit'), 10);
    });`;
  expect((await run(app(3))).lines).toEqual([]);
  expect((await run(app(4))).lines).toContain('app SQLITE_BUSY');
});

test.each(['delete', 'wal'])(
  'a kill undoes a transaction and frees its locks: %s',
  async (mode) => {
    const app = `
    const db = new Database('app.db', { timeout: 0 });
    db.exec('pragma journal_mode = ${mode}; pragma cache_size = 1; create table if not exists t (a)');
    db.exec('insert into t values (1)');
    print(db, 'select count(*), (select * from pragma_integrity_check) from t');
    db.exec('begin exclusive; insert into t values (zeroblob(99999))');
    setInterval(() => db, 1000);`;
    const { lines } = await run(app, { prepare: restartBy('process-kill') });
    expect(lines).toEqual(['app 1 ok', 'app 2 ok']);
  },
);

test('each node has its own copy of a database in the project, which never changes', async () => {
  const created = await run(
    `console.log(new Database().exec("create table t (a); insert into t values ('seed')").serialize().toString('base64'))`,
  );
  const files = { 'app.db': Buffer.from(created.lines[0]!.slice('app '.length), 'base64') };
  const app = `${PRELUDE}
    const db = new Database('app.db');
    db.prepare('insert into t values (?)').run(process.env.NAME);
    print(db, 'select group_concat(a) from t');`;
  const { lines } = await runProject({ one: app, two: app }, { packages: PACKAGES, files });
  expect(lines.toSorted()).toEqual(['one seed,one', 'two seed,two']);
});

test('a worker thread shares the file, and its locks end with it', async () => {
  const worker = `import Database from 'better-sqlite3';
    import { parentPort } from 'node:worker_threads';
    const db = new Database('app.db');
    db.exec('pragma journal_mode = wal; create table t (a); insert into t values (1); begin immediate');
    parentPort.on('message', () => db).postMessage('ready');`;
  const { lines } = await run(
    `const worker = new (require('node:worker_threads').Worker)('./worker.mjs');
    worker.on('message', async () => {
      const db = new Database('app.db', { timeout: 0 });
      attempt(() => db.exec('insert into t values (2)'));
      await worker.terminate();
      print(db.exec('insert into t values (3)'), 'select group_concat(a) from t');
    });`,
    { files: { 'worker.mjs': worker } },
  );
  expect(lines).toEqual(['app SQLITE_BUSY 0', 'app 1,3']);
});

test('older releases and bundles get the add-on without building it', async () => {
  const { lines } = await runProject(
    {
      app: `console.log(typeof require('better-sqlite3/lib/database.js').Database);
        console.log(require('./build/Release/node_sqlite3.node').OPEN_CREATE);`,
    },
    {
      files: {
        'node_modules/better-sqlite3/lib/database.js': `module.exports = require('bindings')('better_sqlite3.node');`,
      },
    },
  );
  expect(lines).toEqual(['app function', 'app 4']);
});

describe('an unsupported feature', () => {
  const libsql = `new (require('libsql'))`;

  test.each([
    ['loadExtension()', `new Database().loadExtension('vec')`],
    ['loadExtension()', `new sqlite3.Database('').loadExtension('vec')`],
    ['module fts4', `new Database().exec('create virtual table t using fts4(a)')`],
    ['module fts3', `new sqlite3.Database('').run('create virtual table t using fts3(a)')`],
    ['LIMIT in', `new Database().exec('create table t (a); delete from t limit 1')`],
    ['file descriptor', `new Database(3, { journalFd: 4 })`],
    ['remote database', `${libsql}('app.db', { syncUrl: 'libsql://db.example.test' })`],
    ['encryption', `${libsql}('app.db', { encryptionKey: 'secret' })`],
    ['function vector32', `${libsql}(':memory:').exec("select vector32('[1]')")`],
    ['VFS', `${libsql}('file:app.db?vfs=unix')`],
  ])('is rejected with its line: %s', async (feature, source) => {
    const { messages } = await run(`try { ${source} } catch {}`);
    expect(messages).toEqual([expect.stringContaining(feature)]);
    expect(messages[0]).toContain('app.cjs:6');
  });

  test('is an ordinary error if the real driver lacks it too', async () => {
    const { lines, rejected } = await run(
      `attempt(() => new Database().exec('select vector32(1)'))`,
    );
    expect({ lines, rejected }).toEqual({ lines: ['app SQLITE_ERROR 0'], rejected: [] });
  });
});
