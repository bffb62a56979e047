import { join } from 'node:path';

import { describe, expect, test } from 'vitest';

import { runProject } from './run-project.ts';
import { skipUnless } from '../../../support/skip.ts';

const packages = join(import.meta.dirname, '../../../packages/node_modules');
/** better-sqlite3 13 requires Node.js 22. */
const hasNode22 = Number.parseInt(process.versions.node) >= 22;

async function expectRejection(feature: string, advice: string, source: string): Promise<void> {
  const { rejected, messages } = await runProject(
    { app: `(async () => { ${source} })().catch(() => {});` },
    { packages, files: { 'app.db': '' } },
  );
  expect(rejected).toEqual([feature]);
  expect(messages[0]).toContain(advice);
}

test.each([
  [
    'libsql with the file app.db',
    "':memory:'",
    `new (require('libsql'))('app.db').exec('create table t (a)')`,
  ],
  ['libsql with the file app.db', "':memory:'", `new (require('libsql/promise'))('app.db')`],
  [
    'libsql with random()',
    'as a parameter',
    `new (require('libsql'))(':memory:').prepare('select random()')`,
  ],
  [
    'classic-level',
    'memory-level',
    `await new (require('classic-level').ClassicLevel)('store').put('a', 'b')`,
  ],
  ['lmdb', 'redis()', `require('lmdb').open({ path: '.' }).putSync('a', 'b')`],
])('%s is rejected before it opens a real file', expectRejection);

test('a driver is rejected by name even if its add-on does not load', async () => {
  const { rejected } = await runProject(
    { app: `require('./node_modules/sqlite3/build/Release/node_sqlite3.node');` },
    { files: { 'node_modules/sqlite3/build/Release/node_sqlite3.node': '' } },
  );
  expect(rejected).toEqual(['sqlite3']);
});

test('process.dlopen is rejected in the same way', async () => {
  const { rejected } = await runProject({ app: `process.dlopen({}, 'lmdb.node');` });
  expect(rejected).toEqual(['lmdb']);
});

test('libsql works in memory', async () => {
  const { lines, rejected } = await runProject(
    {
      app: `console.log(new (require('libsql'))(':memory:').prepare('select 1 + 1 as sum').get().sum);`,
    },
    { packages },
  );
  expect({ lines, rejected }).toEqual({ lines: ['app 2'], rejected: [] });
});

describe('better-sqlite3', skipUnless(hasNode22, 'needs Node.js 22 or later'), () => {
  const Database = `require('better-sqlite3')`;

  test.each([
    [
      'better-sqlite3 with the file app.db',
      "':memory:'",
      `${Database}('app.db').exec('create table t (a)')`,
    ],
    [
      'better-sqlite3 with VACUUM INTO',
      'postgres()',
      `${Database}().exec("vacuum into 'copy.db'")`,
    ],
    [
      'better-sqlite3 with backup()',
      'postgres()',
      `await ${Database}(':memory:').backup('copy.db')`,
    ],
    ['better-sqlite3', 'postgres()', `new (${Database}(':memory:').constructor)('app.db')`],
  ])('%s is rejected before it opens a real file', expectRejection);

  test('works in memory, separately for each replica, on the simulated clock', async () => {
    const app = `
      const Database = ${Database};
      const db = new Database(':memory:');
      db.exec('create table t (id primary key, at default current_timestamp)');
      const insert = db.prepare('insert into t (id) values (1)');
      insert.run();
      try { insert.run(); } catch (error) { console.log(error instanceof Database.SqliteError); }
      console.log(db.prepare("select at || ' ' || date('now') from t").pluck().get());`;
    const { lines } = await runProject({ one: app, two: app }, { packages });
    const printed = ['true', '2026-01-01 00:00:00 2026-01-01'];
    expect(lines).toEqual(
      ['one', 'two'].flatMap((node) => printed.map((line) => `${node} ${line}`)),
    );
  });
});

test('any other add-on is reported as running outside the simulation', async () => {
  const { notes, rejected } = await runProject(
    { app: `require('msgpackr-extract');` },
    { packages },
  );
  expect(rejected).toEqual([]);
  expect(notes).toEqual([expect.stringMatching(/add-on \S*msgpackr-extract.* runs outside/)]);
});
