import { describe, expect, test } from 'vitest';

import type { Findings } from '../../../../src/services/project/inspect/deployment/deployment.ts';
import {
  findSources,
  inspectProject,
} from '../../../../src/services/project/inspect/inspect-project.ts';
import { createProject, MINIMAL, SERVER, type Files } from './project-folder.ts';

const START = { start: 'node server.js' };

function inspect(files: Files) {
  const findings: Findings = { found: [], guessed: [], skipped: [] };
  const { deployment } = inspectProject(findSources(createProject(files), {})!, findings)!;
  const entries = [...deployment.services].map(([name, { value }]) => [name, value]);
  return {
    services: Object.fromEntries(entries) as Record<string, Record<string, unknown>>,
    servers: [...deployment.servers.values()],
    hosts: Object.fromEntries(deployment.hosts),
    installs: [...deployment.installs],
    declarations: deployment.declarations.join('\n'),
    skipped: findings.skipped.join('\n'),
  };
}

function service(folder: string, fields: object = {}, source = SERVER): Files {
  return {
    [`${folder}/package.json`]: { scripts: START, ...fields },
    [`${folder}/server.js`]: source,
  };
}

function installed(name: string, bin = name): Files {
  return {
    [`node_modules/${name}/package.json`]: { name, bin: { [bin]: 'cli.js' } },
    [`node_modules/${name}/cli.js`]: '#!/usr/bin/env node',
  };
}

describe('one package per folder', () => {
  const frontEnd = (start: string, library: string): Files => ({
    'frontend/package.json': { scripts: { start, build: 'x' }, dependencies: { [library]: '1' } },
  });

  test.each<[string, Files, string[]]>([
    ['no root package', { ...service('billing'), ...service('gateway') }, ['billing', 'gateway']],
    ['a root package of tools', { 'package.json': {}, ...service('services/a') }, ['a']],
    ['a root that is a service', { ...MINIMAL, ...service('services/mail') }, ['mail', 'api']],
    ['deep folders', service('src/backend/orders'), ['orders']],
    ['React', { ...service('backend'), ...frontEnd('react-scripts start', 'react') }, ['backend']],
    ['Next.js', { ...service('backend'), ...frontEnd('next start', 'next') }, ['backend']],
    ['a documentation site', { ...MINIMAL, ...service('docs') }, ['api']],
    ['no start script', service('backend', { scripts: {} }), ['backend']],
  ])('finds the services with %s', (_, files, names) => {
    const { services, installs } = inspect(files);
    expect(Object.keys(services)).toEqual(names);
    expect(installs).toEqual([]);
  });

  test('leaves out a front end of the Compose file that is not installed', () => {
    const { services, installs } = inspect({
      ...service('backend'),
      ...frontEnd('vite', 'react'),
      'compose.yaml': 'services: { ui: { build: frontend, command: npm start } }',
      'frontend/Dockerfile': 'FROM node:22\nWORKDIR /app\nCOPY . .',
    });
    expect(services).toMatchObject({ ui: null, backend: { command: 'npm start' } });
    expect(installs).toEqual([]);
  });

  test('guesses no restart policy, and lets the clients wait for the start', () => {
    expect(inspect(MINIMAL).services['api']).toEqual({
      command: 'npm start',
      ready: { timeout: '2m' },
    });
  });

  test('follows a local address in the code to the package that listens there', () => {
    const { hosts } = inspect({
      ...service('gateway', {}, `${SERVER}fetch('http://localhost:4001/bills');`),
      ...service('billing', {}, 'app.listen(process.env.PORT || 4001);'),
    });
    expect(hosts).toEqual({ 'localhost:4001': 'billing' });
  });

  test.each<[Files, string]>([
    [{}, '(cd api && npm install)'],
    [{ 'api/yarn.lock': '' }, '(cd api && yarn install)'],
    [{ 'package.json': {}, 'pnpm-workspace.yaml': 'packages: [api]' }, 'pnpm install'],
  ])('names the command that installs the dependencies: %j', (files, command) => {
    const fields = { scripts: { start: 'absent-cli serve' }, dependencies: { 'absent-cli': '1' } };
    const { services, installs, skipped } = inspect({ ...service('api', fields), ...files });
    expect(services['api']).toMatchObject({ command: 'npm start' });
    expect(installs).toEqual([command]);
    expect(skipped).toContain(command);
  });
});

describe('a service that was never built', () => {
  const config = (compilerOptions: object): Files => ({ 'api/tsconfig.json': { compilerOptions } });
  const unbuilt = (output: string, build: string, files: Files): Files => ({
    'api/package.json': { scripts: { start: `node ${output}`, build } },
    ...files,
  });

  test.each<[string, string, string, Files]>([
    ['dist/api/src/app.js', 'src/app.mts', 'tsc', config({ rootDir: '..' })],
    ['dist/src/main', 'src/main.ts', 'nest build', {}],
    ['dist/apps/shop/main', 'apps/shop/src/main.ts', 'nest build shop', {}],
    [
      'target/js/boot.js',
      'code/boot.ts',
      'tsc',
      config({ rootDir: 'code', outDir: './target/js' }),
    ],
    ['dist', 'src/index.mts', 'tsc', {}],
    ['dist/http.cjs', 'src/infra/http.mts', 'tsup src/infra/http.mts', {}],
    ['out/all.js', 'src/boot.mts', 'esbuild src/boot.mts --bundle --outfile=out/all.js', {}],
    ['dist/up.js', 'app/up.ts', 'tsup', { 'api/tsup.config.ts': "({ entry: ['app/up.ts'] })" }],
    ['js/boot.js', 'server/boot.ts', 'swc server -d js', {}],
  ])('starts %s from %s', (output, source, build, files) => {
    const { services, installs } = inspect(
      unbuilt(output, build, { ...files, [`api/${source}`]: SERVER }),
    );
    expect(services['api']).toMatchObject({ command: `node ${source}` });
    expect(installs).toEqual([]);
  });

  test.each<[string, Files]>([
    ['Babel', unbuilt('dist/boot.js', 'babel src -d dist', { 'api/src/boot.js': '' })],
    [
      'babel-node',
      {
        'api/package.json': {
          scripts: { start: 'nodemon --exec babel-node src/boot.js', build: 'babel src -d dist' },
        },
        'api/src/boot.js': '',
      },
    ],
    [
      'an entry that imports the build',
      unbuilt('bin/www', 'tsc', { 'api/bin/www': "require('../dist/app')" }),
    ],
    [
      'Compose',
      unbuilt('dist/boot.js', 'webpack', {
        'compose.yaml': 'services: { api: { build: api } }',
        'api/Dockerfile': 'FROM node:22\nWORKDIR /app\nCOPY . .\nCMD ["node", "dist/boot.js"]',
      }),
    ],
  ])('keeps the service and names the build with %s', (_, files) => {
    const { services, installs } = inspect(files);
    expect(services['api']).toMatchObject({ command: expect.any(String) as string });
    expect(installs).toEqual(['(cd api && npm run build)']);
  });

  test('replaces babel-node with its hook if nothing builds the project', () => {
    const { services } = inspect({
      'api/package.json': { scripts: { start: 'nodemon --exec babel-node src/boot.js' } },
      'api/src/boot.js': SERVER,
    });
    expect(services['api']).toMatchObject({ command: 'node -r @babel/register src/boot.js' });
  });
});

describe('servers', () => {
  const project = (packages: string, source: string, files: Files = {}): Files => ({
    'package.json': {
      scripts: START,
      dependencies: Object.fromEntries(packages.split(' ').map((name) => [name, '1'])),
    },
    'server.js': SERVER + source,
    ...files,
  });
  const knexfile =
    "({ development: { client: 'sqlite3' }, production: { client: 'pg', connection: process.env.DATABASE_URL } })";

  test.each<[string, Files, string[]]>([
    [
      'a variable that nothing reads',
      project('a', '', { '.env.example': 'REDIS_URL=redis://localhost' }),
      [],
    ],
    [
      'a variable that is read',
      project('a', 'process.env.CACHE', { '.env.example': 'CACHE=redis://localhost' }),
      ['redis'],
    ],
    ['a client that nothing imports', project('ioredis nodemailer', "// require('ioredis')"), []],
    [
      'an optional driver',
      { ...MINIMAL, 'package.json': { scripts: START, optionalDependencies: { pg: '8' } } },
      [],
    ],
    ['a dialect in the code', project('sequelize pg mysql2', "({ dialect: 'mysql' })"), ['mysql']],
    [
      'a dialect in a variable',
      project('typeorm pg mysql2', '', { '.env': 'DB_TYPE=sqlite\nDB_HOST=localhost' }),
      [],
    ],
    [
      'a dialect in YAML',
      project('knex pg sqlite3', '', { 'config/default.yml': 'db:\n  client: sqlite3\n' }),
      [],
    ],
    [
      'a dialect for each environment',
      project('knex pg sqlite3', '', {
        'knexfile.js': knexfile,
        '.env.example': 'DATABASE_URL=postgres://localhost/a',
      }),
      [],
    ],
  ])('adds only what is used, with %s', (_, files, kinds) => {
    expect(inspect(files).servers).toEqual(kinds);
  });

  test('creates the MySQL database that a configuration file names', () => {
    const files = { 'ormconfig.json': { type: 'mysql', database: 'blog' } };
    expect(inspect(project('typeorm mysql', '', files)).services['mysql']).toMatchObject({
      args: [{ database: 'blog' }],
    });
  });
});

describe('migrations and seed scripts', () => {
  const project = (fields: object, files: Files, scripts: object = {}): Files => ({
    ...MINIMAL,
    'package.json': { scripts: { ...START, ...scripts }, ...fields },
    ...files,
  });
  const sqlite = { 'db.js': "new (require('better-sqlite3'))('data/app.db')" };
  const prisma =
    'generator client { provider = "prisma-client" }\ndatasource db { provider = "sqlite" }';

  test.each<[string, Files, string, string]>([
    [
      'knex',
      { ...installed('knex'), 'db/knexfile.js': '', 'db/migrations/1.js': '', 'db/seeds/1.js': '' },
      'npx knex migrate:latest --knexfile db/knexfile.js',
      'npx knex seed:run --knexfile db/knexfile.js',
    ],
    [
      'sequelize-cli',
      { ...installed('sequelize-cli'), 'migrations/1.js': '', 'seeders/1.js': '' },
      'npx sequelize-cli db:migrate',
      'npx sequelize-cli db:seed:all',
    ],
  ])('runs %s without a script', (tool, files, migrate, seed) => {
    const { services } = inspect(project({ devDependencies: { [tool]: '1' } }, files));
    expect(services).toMatchObject({
      migrate: { command: migrate, job: true },
      seed: { command: seed, dependsOn: ['migrate'] },
      api: { dependsOn: ['seed'] },
    });
  });

  test("removes what MariaDB rejects from drizzle-kit's SQL", () => {
    const { declarations } = inspect(
      project(
        {},
        {
          '.env': 'DB=mysql://localhost/a',
          'sql/meta/_journal.json': {},
          'sql/0.sql': '`id` serial AUTO_INCREMENT',
        },
      ),
    );
    expect(declarations).toMatch(/readdirSync\('sql'[^]*replaceAll.*AUTO_INCREMENT/);
  });

  test('runs the migrations of each package', () => {
    const fields = { scripts: { ...START, migrate: 'node up.js' } };
    const { services } = inspect({
      ...service('a', fields),
      ...service('b', fields),
      'a/up.js': '',
      'b/up.js': '',
    });
    expect(services).toMatchObject({ migrate: { cwd: 'a' }, 'migrate-b': { cwd: 'b' } });
  });

  test("applies Prisma's SQL to SQLite, and runs its seed command", () => {
    const { services, declarations } = inspect(
      project(
        { prisma: { seed: 'node fill.js' } },
        {
          'prisma/schema.prisma': prisma,
          'prisma/migrations/1/migration.sql': '',
          'fill.js': '',
          '.env': 'DATABASE_URL=file:./dev.db',
        },
        { start: 'prisma migrate deploy && node server.js', seed: 'prisma db seed' },
      ),
    );
    const volumes = { '.': '.' };
    expect(services).toMatchObject({
      migrate: { command: ['sqlite3', 'dev.db', { text: 'schema' }], volumes },
      seed: { command: 'npm run seed', volumes },
      api: { command: 'node server.js', volumes },
    });
    expect(declarations).toContain("readdirSync('prisma/migrations'");
  });

  test.each<[string, Files]>([
    ['the service applies them', { 'server.js': `${SERVER}readFileSync('schema.sql')` }],
    ['the database is in memory', { 'db.js': "new (require('better-sqlite3'))(':memory:')" }],
    ['the database exists', { 'data/app.db': 'SQLite format 3' }],
  ])('does not apply SQL files if %s', (_, files) => {
    const { services } = inspect(project({}, { ...sqlite, 'schema.sql': '', ...files }));
    expect(Object.keys(services)).toEqual(['api']);
  });

  test.each<[Files, string]>([
    [{ 'schema.ts': "sqliteTable('notes', {})", ...sqlite }, 'npx drizzle-kit generate'],
    [{ 'prisma/schema.prisma': prisma }, 'npx prisma migrate diff --from-empty'],
    [{ 'schema.sql': '', 'db.js': "require('node:sqlite')" }, 'cat schema.sql | sqlite3'],
  ])('names the command if it cannot create the tables: %j', (files, command) => {
    expect(inspect(project({}, files)).skipped).toContain(command);
  });
});
