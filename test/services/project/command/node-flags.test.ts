import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { describe, expect, test } from 'vitest';

import {
  classifyFlag,
  COMMAND_LINE_FLAGS,
  FLAG_ALIASES,
  negateFlag,
  NODE_FLAGS,
  normalizeFlag,
  OBSOLETE_FLAGS,
  REFUSED_V8_FLAGS,
  V8_FLAGS,
} from '../../../../src/services/project/command/node-flags.ts';
import {
  resolveCommand,
  type StartOptions,
} from '../../../../src/services/project/command/resolve-command.ts';
import { matchMessage } from '../../../message.ts';
import { ON_RECENT_NODE } from '../../../support/skip.ts';
import { createProject } from './project.ts';

interface Option {
  readonly name: string;
  readonly type: string;
  readonly isAllowedInVariable: boolean;
  readonly isOn: boolean;
}

const LIST_OPTIONS = `
  const binding = require('internal/test/binding').internalBinding('options');
  const { options, aliases } = binding.getCLIOptionsInfo();
  const values = binding.getCLIOptionsValues();
  const types = Object.keys(binding.types);
  const list = [...options].map(([name, { type, envVarSettings }]) => ({
    name,
    type: types.find((key) => binding.types[key] === type),
    isAllowedInVariable: envVarSettings === binding.envSettings.kAllowedInEnvvar,
    isOn: values[name] === true && name !== '--expose-internals',
  }));
  console.log(JSON.stringify([list.filter(({ name }) => name.startsWith('-')), [...aliases]]))`;

const runNode = (...args: string[]): string =>
  execFileSync(process.execPath, args, { encoding: 'utf8', env: {} });

describe('the lists of flags', ON_RECENT_NODE, () => {
  const [options, aliases] = JSON.parse(
    runNode('--expose-internals', '--disable-warning=internal/test/binding', '-e', LIST_OPTIONS),
  ) as [Option[], [string, string[]][]];
  const v8Options = runNode('--v8-options').match(/(?<=^ {2})--[\w-]+(?= \()/gm)!;
  const listNames = (type: string): string[] =>
    options.filter((option) => option.type === type).map(({ name }) => name);
  const withoutValue = (name: string): string => name.replace(/=$/, '');

  test('have each option of Node.js once, with its type and its default', () => {
    const own = options
      .filter(({ type }) => type !== 'kNoOp' && type !== 'kV8Option')
      .map(({ name, type, isOn }) =>
        type !== 'kBoolean' ? `${name}=` : isOn ? negateFlag(name) : name,
      );
    expect(Object.values(NODE_FLAGS).flat().sort()).toEqual(own.sort());
    expect(OBSOLETE_FLAGS.toSorted()).toEqual(listNames('kNoOp').sort());
  });

  test('have each alias', () => {
    const renamed = aliases.filter(([name, [target]]) => /^[\w-]+$/.test(name) && name !== target);
    expect(FLAG_ALIASES).toEqual(Object.fromEntries(renamed.map(([name, [to]]) => [name, to])));
  });

  test('accept only listed options of V8, and V8 has those', () => {
    const own = options.filter(({ type }) => type !== 'kV8Option').map(({ name }) => name);
    const accepted = v8Options.filter(
      (name) => !own.includes(name) && ![null, 'refused'].includes(classifyFlag(name, '1')),
    );
    expect(accepted.sort()).toEqual(V8_FLAGS.map(withoutValue).sort());
  });

  test('cover process.allowedNodeEnvironmentFlags', () => {
    const unlisted = [...process.allowedNodeEnvironmentFlags]
      .map(normalizeFlag)
      .filter((name) => name !== '--dns-result-order' && classifyFlag(name, '1') === null);
    expect(unlisted).toEqual([]);
    const refused = listNames('kV8Option').filter(
      (name) => classifyFlag(name, '1') !== 'no-effect',
    );
    expect(REFUSED_V8_FLAGS.toSorted()).toEqual(refused.sort());
  });

  test('know which accepted flags NODE_OPTIONS does not allow', () => {
    const accepted = [NODE_FLAGS.simulated, NODE_FLAGS['no-effect'], OBSOLETE_FLAGS, V8_FLAGS];
    const allowed = options.filter((one) => one.isAllowedInVariable).map(({ name }) => name);
    const others = accepted
      .flat()
      .map((name) => withoutValue(name).replace('--no-', '--'))
      .filter((name) => !allowed.includes(name));
    expect(COMMAND_LINE_FLAGS.toSorted()).toEqual(others.sort());
  });
});

const cwd = createProject({
  'package.json': { name: 'root', scripts: { start: 'node a.js', own: 'node --watch own.ts' } },
  'a.js': '',
  'a.ts': '',
  'b.ts': '',
  'own.ts': '',
  '.env': 'A=1',
  'built/package.json': { scripts: { start: 'node dist/main', seed: 'node code/seed.ts' } },
  'built/code/main.ts': '',
  'built/code/seed.ts': '',
});
const resolveStart = (options: StartOptions) => resolveCommand({ cwd, ...options }).processes[0]!;

test.each([
  ['node --experimental-transform-types a.ts', '--experimental-transform-types'],
  ['node --trace-everything a.js', '--trace-everything'],
  ['node --no-experimental-fetch a.js', '--no-experimental-fetch'],
  ['node --permission --allow-fs-read . a.js', '--permission'],
  ['node --permission --run start', '--permission'],
  ['node --experimental-default-config-file a.js', '--experimental-default-config-file'],
  ['node --no-experimental-strip-types a.ts', '--no-experimental-strip-types'],
  ['node --max-old-space-size 512 a.js', '--max-old-space-size'],
  ['node --dns-result-order ipv5first a.js', 'ipv5first'],
  ['NODE_OPTIONS=--env-file=.env node a.js', '--env-file'],
])('%s is refused', (command, name) => {
  expect(() => resolveStart({ command })).toThrow(matchMessage(name));
});

test('the last of two opposite flags wins, and only those of the command are in execArgv', () => {
  const command = 'node --deprecation --title api --max_old_space_size=9 -- a.js -v';
  const env = { NODE_OPTIONS: '--no-deprecation --disable-warning "a \\"b\\""' };
  expect(resolveStart({ command, env }).flags).toEqual({
    execArgv: ['--deprecation', '--title', 'api', '--max_old_space_size=9'],
    values: {
      '--deprecation': '',
      '--disable-warning': 'a "b"',
      '--max-old-space-size': '9',
      '--title': 'api',
    },
  });
});

test('a script of --run gets its own variables, and none from npm or --env-file', () => {
  expect(resolveStart({ command: 'node --env-file=.env --run start' }).env).toEqual({
    NODE_RUN_SCRIPT_NAME: 'start',
    NODE_RUN_PACKAGE_JSON_PATH: join(cwd, 'package.json'),
  });
});

test.each<[StartOptions, boolean]>([
  [{ command: 'node a.ts' }, true],
  [{ command: 'node a.js' }, true],
  [{ command: 'node -r source-map-support/register a.ts' }, true],
  [{ command: 'nodemon --exec node a.ts' }, true],
  [{ command: 'cd built && npm run seed' }, true],
  [{ entry: join(cwd, 'own.ts') }, true],
  [{ entry: join(cwd, 'a.ts') }, false],
  [{ command: 'cd built && node code/main.ts' }, false],
  [{ command: 'node b.js' }, false],
  [{ command: 'tsx a.ts' }, false],
  [{ command: 'nodemon a.ts' }, false],
  [{ command: 'pm2-runtime a.ts' }, false],
  [{ command: 'node --no-strip-types --loader ts-node/esm a.ts' }, false],
  [{ command: 'NODE_OPTIONS=--import=tsx node a.ts' }, false],
])('with %j, only types are stripped: %s', (options, stripsTypes) => {
  expect(resolveStart(options).stripsTypes).toBe(stripsTypes);
});
