import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

import type { Files } from '../services/project/inspect/project-folder.ts';
import { createLocalProject } from './local-project.ts';

/** Exits unless the database has exactly the seeded user. */
const SERVER = `const db = new (require('better-sqlite3'))(require('node:path').join(__dirname, 'data', 'app.db'));
const { length } = db.prepare('select name from users').all();
if (length !== 1) throw new Error(length + ' users');
const app = require('express')();
app.get('/users', (request, response) => response.json(db.prepare('select name from users').all()));
app.listen(3000);`;
const INSERT = "insert into users (name) values ('ada');";

function createProject(files: Files, scripts: object = {}) {
  const dependencies = { 'better-sqlite3': '*', express: '*', knex: '*', typeorm: '*' };
  return createLocalProject({
    'package.json': { scripts: { start: 'node server.js', ...scripts }, dependencies },
    'server.js': SERVER,
    ...files,
  });
}

const MIGRATIONS: [string, Files, object?][] = [
  [
    'numbered SQL files that can be reverted',
    {
      'migrations/9-users.sql': 'create table users (id);\n-- Down\ndrop table users;',
      'migrations/10-name.sql': 'alter table users add name text;',
      'seed.sql': INSERT,
    },
  ],
  [
    'a script that calls sqlite3',
    { 'tables.sql': `create table users (name text); ${INSERT}` },
    { 'db:init': 'sqlite3 data/app.db ".read tables.sql"' },
  ],
];

test.each(MIGRATIONS)(
  'a SQLite database is migrated and seeded with %s',
  async (_, files, scripts) => {
    const project = createProject(files, scripts);
    const initialized = await project.cli('init');
    expect(initialized.code, initialized.output).toBe(0);
    const { code, output } = await project.cli('run', '--set', 'faults=none');
    expect(code, output).toBe(0);
    expect(existsSync(join(project.folder, 'data/app.db'))).toBe(false);
  },
);

test('a migration that fails is a set-up error', async () => {
  const project = createProject({ 'schema.sql': 'alter table absent add name text;' });
  await project.cli('init');
  const { code, output } = await project.cli('run');
  expect(code, output).toBe(64);
  expect(output).toContain('no such table: absent');
});
