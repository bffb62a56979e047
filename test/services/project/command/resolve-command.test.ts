import { symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';

import { afterAll, describe, expect, test } from 'vitest';

import { ProjectError } from '../../../../src/services/project/files/project-error.ts';
import { relocateStartOptions } from '../../../../src/services/define/start-options.ts';
import {
  resolveCommand,
  type StartOptions,
} from '../../../../src/services/project/command/resolve-command.ts';
import { compileServicesFile } from '../../../../src/services/define/service-file.ts';
import { simulation } from '../../../../src/services/define/define-simulation.ts';
import { waitForServices } from '../../../../src/services/lifecycle/service-runtime.ts';
import { matchMessage } from '../../../message.ts';
import { createProject } from './project.ts';

afterAll(waitForServices);

const ENV_TEXT = '# comment\nexport A = one\nB="two\nlines"\nURL=db/${A} # note\n';
const cwd = createProject({
  'package.json': {
    name: 'root',
    version: '1.2.3',
    main: 'a.js',
    workspaces: ['apps/*'],
    config: { port: 80 },
    scripts: {
      prestart: 'node a.js pre',
      start: 'node b.js',
      poststart: 'node a.js post',
      build: 'tsc',
      prod: 'npm run build && node dist/main.js',
      port: 'node a.js $npm_package_config_port $npm_package_version $npm_lifecycle_event $npm_config_mode',
      gc: 'node --expose-gc a.js',
      loop: 'npm run loop',
    },
  },
  'a.js': '',
  'b.js': '',
  'src/main.ts': '',
  '.env': ENV_TEXT,
  '.env.local': 'A=local',
  'windows.env': Buffer.from(`\uFEFF${ENV_TEXT.replaceAll('\n', '\r\n')}`, 'utf16le'),
  'flags.env': 'NODE_OPTIONS=--require ./a.js',
  'stray.env': 'A=1\nB: 2\nC=3',
  'secret.env.example': '',
  'entrypoint.sh':
    '#!/usr/bin/env bash\r\nset -euo pipefail\r\ncd "$(dirname "$0")"\r\n' +
    'if [ "${MIGRATE:-no}" = yes ]; then\r\n  node a.js \\\r\n    up\r\nfi\r\nexec "$@"\r\nnode a.js never\r\n',
  'bad.sh': 'echo one\n\ncurl http://api\n',
  'apps/api/package.json': { name: '@shop/api', scripts: { start: 'node index.js' } },
  'apps/api/index.js': '',
  'apps/api/nodemon.json': { exec: 'ts-node ../../src/main.ts' },
  'pnpm/pnpm-workspace.yaml': "packages:\n  # all\n  - 'libs/**'\nother: 1\n",
  'pnpm/libs/x/y/package.json': { name: 'y', scripts: { dev: 'node ../../../../a.js' } },
  'broken/package.json': '{\n"scripts": {,}\n}',
  'node_modules/knex/cli.js': '#!/usr/bin/env node\n',
  'node_modules/.bin/shim': '#!/bin/sh\nexec node  "$basedir/../knex/cli.js" "$@"\n',
  'node_modules/.bin/native': '\u007fELF',
});
symlinkSync('../knex/cli.js', join(cwd, 'node_modules/.bin/knex'));

const resolveIn = (command: StartOptions['command'], options: StartOptions = {}) =>
  resolveCommand({ command, cwd, ...options });
const listSteps = (command: StartOptions['command'], options?: StartOptions): string =>
  resolveIn(command, options)
    .processes.map(({ entry, argv }) => [relative(cwd, entry), ...argv].join('|'))
    .join(' ');
const getEnv = (command: string, options?: StartOptions) =>
  resolveIn(command, options).processes[0]!.env;

function getProblem(command: StartOptions['command'], options?: StartOptions): string {
  try {
    return `no error: ${listSteps(command, options)}`;
  } catch (error) {
    if (!(error instanceof ProjectError)) throw error;
    return `${error.problem}. ${error.fix}`.replaceAll(relative('.', cwd), 'project');
  }
}

test.each<[StartOptions['command'], string]>([
  ['node .', 'a.js'],
  [['node', 'a', '$X y'], 'a.js|$X y'],
  [`node a.js 'a b' "c \\"$X\\"" d\\ e "" $X $NONE # comment`, 'a.js|a b|c "1 2"|d e||1|2'],
  ['node a.js ${NONE:-x} ${X:+y} "${NONE-a b}" --key=$NONE', 'a.js|x|y|a b|--key='],
  ['Y=3; export Z=$X; node a.js $Y "$Z" 2>&1 >/dev/null', 'a.js|3|1 2'],
  ['npm start -- --port 1', 'a.js|pre b.js|--port|1 a.js|post'],
  ['npm run port --mode=fast', 'a.js|80|1.2.3|port|fast'],
  ['npm run none --if-present; node --run start', 'b.js'],
  ['npm start -w @shop/api', 'apps/api/index.js'],
  ['npm --workspace=apps/api run start', 'apps/api/index.js'],
  ['npm --prefix apps/api start', 'apps/api/index.js'],
  ['pnpm --filter api start x', 'apps/api/index.js|x'],
  ['cd pnpm && pnpm -F y run dev', 'a.js'],
  ['yarn workspace @shop/api start', 'apps/api/index.js'],
  ['yarn knex up', 'node_modules/knex/cli.js|up'],
  ['npx -y knex@3 migrate:latest', 'node_modules/knex/cli.js|migrate:latest'],
  ['./node_modules/.bin/shim -v', 'node_modules/knex/cli.js|-v'],
  ['sh -c "node a.js && (cd src; node main.ts); node b.js"', 'a.js src/main.ts b.js'],
  ['./entrypoint.sh node b.js "x y"', 'b.js|x y'],
  ['MIGRATE=yes sh entrypoint.sh node b.js', 'a.js|up b.js'],
  ['/sbin/tini -g -- dumb-init cross-env A=1 node a.js', 'a.js'],
  ['./wait-for-it.sh db:5432 -t 30 -- node a.js', 'a.js'],
  ['tsx watch --clear-screen=false src/main.ts -v', 'src/main.ts|-v'],
  ['ts-node -T -r tsconfig-paths/register src/main', 'src/main.ts'],
  ['nodemon -w src --inspect b.js --port=1', 'b.js|--port=1'],
  ['nodemon --exec tsx src/main.ts', 'src/main.ts'],
  ['cd apps/api && nodemon', 'src/main.ts'],
  ['nest start --watch -- x', 'src/main.ts|x'],
  ['pm2-runtime start a.js', 'a.js'],
  ['pm2-docker start a.js', 'a.js'],
  ['true || node a.js; false && node a.js; node b.js', 'b.js'],
])('%j starts %s', (command, steps) => {
  expect(listSteps(command, { env: { X: '1 2' } })).toBe(steps);
});

test('argv is appended to the command', () => {
  expect(listSteps('node a.js', { argv: ['$a b'] })).toBe('a.js|$a b');
});

test('flags and NODE_OPTIONS give the preloads, without TypeScript loaders', () => {
  const command =
    'node --env-file flags.env -r ./b.js --import=tsx --import ./a.js --loader ts-node/esm -C dev a.js';
  expect(resolveIn(command).processes[0]).toMatchObject({
    preloads: { require: ['./a.js', './b.js'], import: ['./a.js'] },
    conditions: ['dev'],
  });
});

test('what a run leaves out is listed', () => {
  expect(resolveIn('npm run build && tsc -p . && node --watch a.js | pino-pretty')).toMatchObject({
    ignored: ['| pino-pretty', '--watch'],
    skipped: ['npm run build', 'tsc'],
  });
});

describe('variables', () => {
  test.each(['.env', 'windows.env'])('%s is read', (file) => {
    const env = getEnv('node a.js', { envFile: join(cwd, file) });
    expect(env).toEqual({ A: 'one', B: 'two\nlines', URL: 'db/${A}' });
  });

  test.each<[string, StartOptions, object]>([
    ['node a.js', { envFile: [join(cwd, '.env'), join(cwd, '.env.local')] }, { A: 'local' }],
    ['node a.js', { envFile: join(cwd, '.env'), env: { A: 'own' } }, { A: 'own' }],
    ['A=own node --env-file=.env a.js', {}, { A: 'own' }],
    ['node --env-file=.env --env-file=.env.local --env-file-if-exists=no a.js', {}, { A: 'local' }],
    ['dotenv -c -- node a.js', {}, { A: 'local', URL: 'db/local' }],
    ['env-cmd node a.js', { env: { A: 'own' } }, { A: 'one' }],
    ['set -a; . ./.env.local; node a.js', {}, { A: 'local' }],
    ['ts-node -P x.json a.js', {}, { TS_NODE_PROJECT: 'x.json' }],
  ])('%s with %j', (command, options, env) => {
    expect(getEnv(command, options)).toMatchObject(env);
  });

  test('only exported ones reach a process', () => {
    expect(getEnv('A=1; B=2 true; node a.js')).toEqual({});
  });
});

test.each<[StartOptions['command'], ...string[]]>([
  ['npm run gc', 'package.json:18', '--expose-gc'],
  ['npm run prod', 'package.json:16', 'dist/main.js', 'npm run build'],
  ['npm run strat', '"start"'],
  ['npm run loop', 'package.json:19'],
  ['npm run build', 'only builds'],
  ['npm start -w @shop/apj', '"@shop/api"'],
  ['cd broken && npm start', 'package.json'],
  ['sh bad.sh', 'bad.sh:3', '"curl"'],
  ['node --env-file=stray.env a.js', 'stray.env:2'],
  ['node --env-file=secret.env a.js', 'secret.env.example'],
  ['node -r ./gone.js a.js', 'gone.js'],
  ['node --loader ./hooks.js a.js', '--loader'],
  ['node -e 1', 'script file'],
  ['node a.js & node b.js', 'background job'],
  ['concurrently a b', 'concurrently'],
  ['node a.js | grep x', 'pipe'],
  ['node a.js > out.log', 'redirection'],
  ['node "a.js', 'closing "'],
  ['if true; then node a.js', '"fi"'],
  ['node a.js $(date)', '$(date)'],
  ['node a.js ${PORT:?}', 'PORT'],
  ['node a.js || cd src; node b.js', 'exit code'],
  ['native', 'neither'],
  ['a.js', 'node a.js'],
  ['TZ=Asia/Tokio node a.js', 'TZ='],
  [[], 'expected a command'],
])('%j is rejected', (command, ...parts) => {
  const problem = getProblem(command);
  for (const part of parts) expect(problem).toContain(part);
});

describe('the place of a problem', () => {
  test('is the line of the command in a scenario file', () => {
    const text = 'name: one\nservices:\n  api:\n    replicas: 2\n    command: npm run gc\n';
    expect(() => compileServicesFile(text, join(cwd, 'one.yaml'))).toThrow(
      /one\.yaml:5:\d+: services\.api\.command: .*package\.json:18/,
    );
  });

  test.each([
    [{ cwd: 'gone', command: 'node a.js' }, 'services.api.cwd:'],
    [{ envFile: 'gone', entry: 'a.js' }, 'services.api.envFile:'],
    [{ entry: 'a.js', command: 'node a.js' }, 'services.api.command:'],
    [{ env: {} }, 'services.api:'],
  ])('is the option in a module: %j', (api, place) => {
    expect(() => simulation({ name: 'one', services: { api } })).toThrow(matchMessage(place));
  });
});

test('a copy of a scenario file still starts in the original directory', () => {
  const moved = relocateStartOptions({ command: 'npm start', envFile: ['.env'] }, (path) =>
    join('..', String(path)),
  );
  expect(moved).toEqual({ command: 'npm start', cwd: '..', envFile: ['../.env'] });
});
