import { expect, test, vi } from 'vitest';

import {
  findSources,
  inspectProject,
} from '../../../../src/services/project/inspect/inspect-project.ts';
import { createProject, generate, MINIMAL, SERVER, type Files } from './project-folder.ts';

const DOCKERFILE = 'FROM node:22\nWORKDIR /app\nCOPY . .\n';
const withManifest = (fields: object, files: Files = {}): Files => ({
  ...MINIMAL,
  'package.json': { scripts: { start: 'node server.js' }, ...fields },
  ...files,
});

test.each<[string, Files]>([
  [
    'a library',
    { 'package.json': { main: 'index.js', devDependencies: { express: '5' } }, 'index.js': '' },
  ],
  ['a front end', { 'package.json': { scripts: { dev: 'vite' }, dependencies: { react: '19' } } }],
])('%s has no services', (_, files) => {
  expect(findSources(createProject(files), {})).toBeNull();
});

test.each<[string, Files]>([
  ['a launcher', { 'package.json': { scripts: { start: 'egg-scripts start --daemon' } } }],
  [
    'a development server',
    { 'package.json': { scripts: { dev: 'sails lift' }, dependencies: { sails: '1' } } },
  ],
  ['only a Dockerfile', { Dockerfile: DOCKERFILE }],
])('a project with %s does not count as an empty folder', (_, files) => {
  expect(findSources(createProject(files), {})).not.toBeNull();
});

test.each([
  [
    'cross-env STAGE=docker node dist/main --port 80',
    'cross-env STAGE=docker node src/main.ts --port 80',
  ],
  ['STAGE=docker npm run inner', 'STAGE=docker node -C local src/main.ts'],
  [
    'export STAGE=docker && python3 prepare.py && node ./dist/main.js',
    'STAGE=docker node src/main.ts',
  ],
])('starting from source keeps the rest of `%s`', (start, command) => {
  const files = {
    'package.json': { scripts: { build: 'tsc', start, inner: 'node -C local dist/main.js' } },
    'tsconfig.json': { compilerOptions: { rootDir: 'src', outDir: 'dist' } },
    'src/main.ts': SERVER,
  };
  const compose = {
    Dockerfile: DOCKERFILE,
    'compose.yaml': 'services: { api: { build: ., command: npm start } }',
  };
  for (const project of [files, { ...files, ...compose }])
    expect(JSON.stringify(generate(project))).toContain(`command: '${command}'`);
});

test.each<[string, ...string[]]>([
  ['CACHE=redis://localhost:46379', 'redis: redis()', "'localhost:46379': 'redis:6379'"],
  [
    'REDIS_URL=redis://:hunter2@cache',
    'cache: redis({ password: decodeURIComponent(new URL(env.REDIS_URL)',
  ],
  [
    'MONGO=mongodb+srv://a:hunter2@x.example.com/shop?w=1',
    "MONGO: 'mongodb://mongodb/shop'",
    'mongodb: mongodb()',
  ],
  [
    'DB_HOST=db.example.com\nDB_PORT=3306\nDB_NAME=shop',
    "mysql({ database: 'shop' })",
    "'db.example.com': 'mysql'",
  ],
  ['KAFKA_BROKERS=127.0.0.1:9092,other:9092', "'localhost:9092': 'kafka'"],
  ['P=5673\nQUEUE=amqp://localhost:${P}', "'localhost:5673': 'rabbitmq:5672'"],
  [
    'PAY_API_URL=https://key:hunter2@pay.example.com/v1',
    "pay: http({ '*'",
    "'pay.example.com': 'pay'",
  ],
  [
    'SMTP_HOST=smtp.example.com\nSMTP_PORT=465',
    'smtp({ port: 465 })',
    "'smtp.example.com': 'smtp'",
  ],
  ['MAIL_URL=smtp://ann:hunter2@localhost:2525', 'smtp()', "'localhost:2525': 'smtp:1025'"],
  ['MAIL_HOST=localhost\nMAIL_USER=', "MAIL_USER: 'a-placeholder"],
  ['TAX_URL=http://localhost:4010', "'localhost:4010': 'tax:80'"],
  ['TAX_URL=http://192.0.2.1:81/v1', "TAX_URL: 'http://tax:81/v1'", 'port: 81'],
  ['HOOK_URL=http://192.0.2.1/hooks/hunter22', "HOOK_URL: 'http://hook/hooks/***'"],
  ['QUEUE=amqp://localhost:${P:-5674}', "'localhost:5674': 'rabbitmq:5672'"],
  ['JWT_SECRET=\nTZ=CET-1', "JWT_SECRET: 'a-placeholder", "TZ: 'UTC'"],
])('provides what %j points to, without copying a password', (env, ...parts) => {
  const { code } = generate({ ...MINIMAL, '.env': env });
  for (const part of parts) expect(code).toContain(part);
  expect(code).not.toContain('hunter2');
});

test('does not mock the URLs of the service itself, or of tests', () => {
  const env =
    'PORT=4000\nAPI=http://localhost:4000\nCORS_ORIGIN=https://example.com\nTEST_DB=redis://localhost';
  expect(generate({ ...MINIMAL, '.env': env }).code).not.toContain('splitbrain/services');
});

test('adds a mail server for nodemailer', () => {
  const { code } = generate(
    withManifest({ dependencies: { nodemailer: '7' } }, { 'mail.js': "require('nodemailer')" }),
  );
  expect(code).toContain('smtp: smtp()');
});

test('adds servers and mocks for the client libraries that no variable configures', () => {
  const { code } = generate(
    withManifest(
      { dependencies: { ioredis: '5', stripe: '1' } },
      { 'cache.js': "require('ioredis')" },
    ),
  );
  expect(code).toContain("hosts: { 'localhost:6379': 'redis', 'api.stripe.com': 'stripe' }");
});

test('runs the migration and the seed script in order, then the API and the worker', () => {
  const scripts = {
    start: 'node dist/main.js',
    worker: 'node worker.js',
    'db:migrate': 'node up.js',
    'db:seed': 'node seed.js',
  };
  const files = {
    'src/main.mts': SERVER,
    'worker.js': '',
    'up.js': 'process.env.DB',
    'seed.js': '',
    '.env.example': 'DB=mongodb://localhost',
  };
  const { code } = generate({ 'package.json': { scripts }, ...files });
  expect(code).toMatch(
    /api: \{ command: 'node src\/main.mts', envFile: '.env.example'[^}]*dependsOn: \['seed'\]/,
  );
  expect(code).toMatch(/worker: \{ command: 'npm run worker'/);
  expect(code).toMatch(
    /db:migrate'[^}]*job: true, dependsOn: \['mongodb'\].*db:seed'[^}]*dependsOn: \['migrate'\]/,
  );
});

test('applies the SQL files of a migration tool that cannot be simulated', () => {
  const scripts = { start: 'node server.js', migrate: 'prisma migrate deploy' };
  const files = { '.env': 'DB=postgres://localhost/a', 'prisma/migrations/1/migration.sql': '' };
  const { code, guessed } = generate(withManifest({ scripts }, files));
  expect(code).toMatch(/readdirSync\('prisma\/migrations'.*postgres\(\{.*schema/);
  expect(guessed.join()).toContain('prisma/migrations');
});

test('starts the services among the workspaces, and connects them to each other', () => {
  const service = (name: string, env: string): Files => ({
    [`apps/${name}/package.json`]: { scripts: { start: 'node server.js' } },
    [`apps/${name}/server.js`]: SERVER,
    [`apps/${name}/.env`]: env,
  });
  const { text, code } = generate({
    'package.json': { workspaces: ['apps/*'], scripts: { start: 'turbo start' } },
    'apps/ui/package.json': { scripts: { dev: 'vite' } },
    ...service('api', 'STOCK_URL=http://localhost:4000'),
    ...service('stock', 'PORT=4000'),
  });
  expect(code.match(/cwd: '[^']*'/g)).toEqual(["cwd: 'apps/api'", "cwd: 'apps/stock'"]);
  expect(code).toContain("hosts: { 'localhost:4000': 'stock' }");
  expect(text).toContain("http.get('api', '/items')");
});

test('adds the program to a Compose file that has only servers', () => {
  const compose = "services:\n  cache: { image: redis, ports: ['${CACHE_PORT}:6379'] }";
  const { code } = generate({
    ...MINIMAL,
    'compose.yaml': compose,
    '.env.example': 'CACHE_PORT=7000\nCACHE=redis://localhost:7000',
  });
  expect(code).toContain("compose: { file: 'compose.yaml', envFile: '.env.example' }");
  expect(code).toMatch(/services: \{ api: \{[^}]*dependsOn: \['cache'\] \} \}, clients/);
});

test('starts the workspaces that npm lists', () => {
  const service = { scripts: { start: 'node server.js' } };
  const packages = ['apps/api', 'apps/worker', 'packages/admin', 'packages/legacy'].flatMap(
    (folder) => [
      [`${folder}/package.json`, service],
      [`${folder}/server.js`, SERVER],
    ],
  );
  const { code } = generate({
    'package.json': { workspaces: ['apps/{api,worker}', 'packages/*', '!packages/legacy'] },
    ...(Object.fromEntries(packages) as Files),
  });
  const folders = [...code.matchAll(/cwd: '(.*?)'/g)].map(([, folder]) => folder);
  expect(folders).toEqual(['apps/api', 'apps/worker', 'packages/admin']);
});

test('finds a package that is not a workspace, and leaves out a development server', () => {
  const { code } = generate({
    'compose.yaml':
      'services:\n  backend: { build: backend }\n  ui: { build: ui, command: npx vite }',
    'backend/Dockerfile': DOCKERFILE,
    'backend/package.json': { scripts: { dev: 'node server.js', migrate: 'node up.js' } },
    'backend/server.js': SERVER,
    'backend/up.js': '',
    'ui/Dockerfile': DOCKERFILE,
    'ui/package.json': {},
    'ui/node_modules/vite/bin.js': '#!/usr/bin/env node',
    'ui/node_modules/vite/package.json': { name: 'vite', bin: 'bin.js' },
  });
  expect(code).toContain("backend: { command: 'npm run dev', dependsOn: ['migrate'] }, ui: null");
  expect(code).toContain("command: 'npm run migrate', cwd: 'backend'");
});

test('overrides the parts of a Compose file that cannot be simulated', () => {
  const compose = `services:
  app:
    build: .
    environment: { SEARCH_URL: 'http://search:9200', DB: 'mongodb://a:\${DB_PASSWORD}@db', TOKEN: '\${UNSET_TOKEN}' }
    depends_on: [search, ml, db]
  worker: { build: ., command: node dist/worker.js }
  db: { image: mongo }
  search: { image: elasticsearch }
  ml: { image: python }`;
  const scripts = { start: 'node server.js', migrate: 'node up.js' };
  const files = {
    'compose.yaml': compose,
    Dockerfile: DOCKERFILE,
    'src/worker.mts': '',
    'up.js': '',
    '.env': 'DB_PASSWORD=hunter2',
  };
  const { code } = generate(withManifest({ scripts }, files));
  for (const part of [
    "env: { UNSET_TOKEN: 'a-placeholder",
    "app: { command: 'npm start'",
    "worker: { command: 'node --import tsx src/worker.mts'",
    'search: http(',
    'port: 9200',
    'ml: null',
    'DB: `mongodb://a:${env.DB_PASSWORD}@db`',
  ])
    expect(code).toContain(part);
});

test('starts a project as its developers do', () => {
  const scripts = { start: 'node server.js', dev: 'STAGE=dev node server.js' };
  const files = {
    'server.js': `${SERVER}\nconsole.log(process.env.STAGE, process.env.NODE_ENV);`,
    '.env.stage.dev': 'GREETING=hello',
  };
  const { code } = generate(withManifest({ scripts }, files));
  for (const part of ["'npm run dev'", "envFile: '.env.stage.dev'", "NODE_ENV: 'development'"])
    expect(code).toContain(part);
  expect(generate(withManifest({ scripts })).code).toContain("'npm start'");
});

test('leaves out a container that runs tests, and keeps the password of a replaced MongoDB', () => {
  const compose = `services:
  tester: { build: ., command: node server.js, environment: { PORT: 3000 } }
  app: { build: ., command: node server.js, env_file: .env }
  db: { image: mongo, volumes: ['./init.js:/docker-entrypoint-initdb.d/init.js'] }`;
  const files = {
    'compose.yaml': compose,
    Dockerfile: DOCKERFILE,
    'server.js': `${SERVER}\nrequire('mongoose').connect(process.env.DB_HOST);`,
    'init.js': 'db.roles.insert({});',
    '.env': 'DB_HOST=db\nDB_PORT=27017\nDB_PASSWORD=hunter2',
  };
  const { code } = generate(withManifest({ dependencies: { mongoose: '8' } }, files));
  expect(code).toContain('tester: null');
  expect(code).toContain('db: mongodb({ password: env.DB_PASSWORD })');
});

test.each<[Files, string]>([
  [
    { 'package.json': '{\n  "name": "a",\n  "scripts": { "start": },\n  "main": "a"\n}' },
    'package.json:3: ',
  ],
  [{ 'package.json': '{\n  "name": "a"\n  "main": "a"\n}' }, 'package.json:3: '],
  [{ 'package.json': '{\n  "scripts": {\n    "start": 1\n  }\n}' }, 'package.json:3: '],
  [{ 'package.json': '{\n  "workspaces": "a"\n}' }, 'package.json:2: '],
  [{ 'package.json': {}, 'pnpm-workspace.yaml': 'a: 1\npackages: apps' }, 'workspace.yaml:2: '],
  [{ 'package.json': {}, 'pnpm-workspace.yaml': 'packages:\n\t- a' }, 'workspace.yaml:2: '],
  [{ 'package.json': '{\n\t"name": "a",\n\t"workspaces": [1]\n}' }, 'package.json:3: '],
])('reports an invalid manifest with its line: %j', (files, place) => {
  expect(() => findSources(createProject(files), {})).toThrow(
    expect.objectContaining({ problem: expect.stringContaining(place) as string }),
  );
});

test('reads the .env file of a project with dotenv by its rules', () => {
  const files = { '.env': '[cache]\n; local\nCACHE: redis://:fake@localhost:46380\n' };
  const { code } = generate(withManifest({ dependencies: { dotenv: '18' } }, files));
  expect(code).toContain("'localhost:46380': 'redis:6379'");
  expect(code).toContain("('dotenv').parse(readFileSync('.env'");
  expect(generate(withManifest({}, files)).skipped).toEqual([
    expect.stringContaining('NAME=value'),
  ]);
});

test('leaves several environment files to the package that loads them', () => {
  const files = { '.env': 'NODE_ENV=development', '.env.local': 'A=1' };
  const { code } = generate(withManifest({ dependencies: { 'dotenv-flow': '4' } }, files));
  expect(code).not.toContain('envFile');
  expect(code).toContain('NODE_ENV: null');
});

test('reports references that grow without bound, at their line', () => {
  const lines = Array.from({ length: 9 }, (_, at) => `V${at + 1}=${`\${V${at}}`.repeat(10)}`);
  const { skipped } = generate({ ...MINIMAL, '.env': ['V0=xx', ...lines].join('\n') });
  expect(skipped).toEqual([expect.stringContaining('.env:7')]);
});

const BINARY = Uint8Array.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3, 0xff, 0]);
const DUPLICATE_KEY = 'openapi: 3.0.1\npaths: {}\npaths: {}\n';

test.each([
  ['docs/archive/api.yml', DUPLICATE_KEY],
  ['openapi.json', '{ "openapi": '],
  ['compose.yaml', 'services: [\n'],
  ['docker/compose.yml', BINARY],
  ['.env', BINARY],
  ['.env.example', 'Copy this file.\n'],
  ['old/package.json', '{'],
  ['old/packed.js', BINARY],
])('an unreadable %s that init found by itself is a note', (file, content) => {
  const { skipped, code } = generate({ ...MINIMAL, [file]: content });
  expect(skipped).toEqual([expect.stringMatching(`^${file}, .*cannot read`)]);
  expect(code).toBe(generate(MINIMAL).code);
});

test('uses the next API description if one cannot be read', () => {
  const files = {
    'openapi.yaml': DUPLICATE_KEY,
    'docs/openapi.yaml': 'openapi: 3.0.1\npaths: { /a: { get: {} } }',
  };
  expect(findSources(createProject({ ...MINIMAL, ...files }), {})!.api!.file).toBe(
    'docs/openapi.yaml',
  );
});

test.each(['openapi', 'compose'])(
  'an unreadable file that was passed with --%s is fatal',
  (flag) => {
    const folder = createProject({ ...MINIMAL, 'passed.yaml': DUPLICATE_KEY });
    const findings = { found: [], guessed: [], skipped: [] };
    const inspect = () =>
      inspectProject(findSources(folder, { [flag]: `${folder}/passed.yaml` })!, findings);
    expect(inspect).toThrow('duplicate key');
  },
);

test('finds the Compose files that only COMPOSE_FILE names', () => {
  const { code, found } = generate({
    ...MINIMAL,
    '.env': 'COMPOSE_FILE=ops/base.yml:ops/cache.yml',
    'ops/base.yml': 'services: { api: { build: .., command: node server.js } }',
    'ops/cache.yml': 'services: { cache: { image: redis } }',
    Dockerfile: DOCKERFILE,
  });
  expect(code).toContain("compose: '.'");
  expect(found[0]).toEqual(['ops/base.yml, ops/cache.yml', 'api, cache (redis)']);
});

test('gives a job the secrets that Compose spells out, and reads those of the shell', () => {
  vi.stubEnv('SEED_TOKEN', 'fake-pw-3');
  const environment = "{ SEARCH: 'http://app:fake-pw-2@api/', KEY: $SEED_TOKEN }";
  const { code } = generate(
    withManifest(
      { scripts: { seed: 'node server.js' } },
      {
        'compose.yaml': `services: { api: { build: ., command: node server.js, environment: ${environment} } }`,
        Dockerfile: DOCKERFILE,
      },
    ),
  );
  vi.unstubAllEnvs();
  expect(code).toContain('app:fake-pw-2@api');
  expect(code).toContain('process.env.SEED_TOKEN');
});

test("gives a job the secrets of a service's env_file without copying them", () => {
  const { code } = generate(
    withManifest(
      { scripts: { seed: 'node server.js' } },
      {
        'compose.yaml':
          'services: { api: { build: ., command: node server.js, env_file: api.env } }',
        'api.env': 'SEARCH=http://app:fake-pw-1@api/',
        Dockerfile: DOCKERFILE,
      },
    ),
  );
  expect(code).toContain("readFileSync('api.env'");
  expect(code).not.toContain('fake-pw-1');
});
