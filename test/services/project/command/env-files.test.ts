import { join } from 'node:path';

import { expect, test } from 'vitest';

import {
  resolveCommand,
  type StartOptions,
} from '../../../../src/services/project/command/resolve-command.ts';
import { createProject } from './project.ts';

const cwd = createProject({
  'package.json': { devDependencies: { dotenv: '18' } },
  'a.js': '',
  '.env': [
    '[section]',
    'LIMITS="{"max":5}"',
    '; a comment',
    'ESCAPED="a\\"b" # a comment',
    'COLON: c',
    'LINES="1',
    '2\\n3"',
  ].join('\r\n'),
  'references.env': "A=a\nB=${NONE:-${A}}${A:+set}\\$A\nC='$A'\nSELF=${SELF:-default}",
  'other.env': 'A=other',
  'growing.env': `A=${'a'.repeat(1_000)}\nB=${'${A}'.repeat(100)}\nC=${'${B}'.repeat(100)}`,
});

const getEnv = (command: string, options: StartOptions = {}): unknown =>
  resolveCommand({ cwd, command, ...options }).processes[0]!.env;

test.each<[string, StartOptions]>([
  ['node a.js', { envFile: join(cwd, '.env') }],
  ['dotenv -- node a.js', {}],
])("%s reads a file by dotenv's rules", (command, options) => {
  expect(getEnv(command, options)).toEqual({
    LIMITS: '{"max":5}',
    ESCAPED: 'a\\"b',
    COLON: 'c',
    LINES: '1\n2\n3',
  });
});

test("--env-file keeps Node's rules in a project with dotenv", () => {
  expect(() => getEnv('node --env-file=.env a.js')).toThrow('NAME=value');
});

test.each([
  ['dotenv -e references.env', { B: 'aset$A', C: 'a', SELF: 'default' }],
  ['dotenv -e references.env -e other.env', { A: 'a' }],
  ['dotenv -o -e references.env -e other.env', { A: 'other', C: 'other' }],
  ['dotenv --no-expand -e references.env', { C: '$A' }],
  ['dotenvx run -f references.env', { B: 'aset$A', C: '$A' }],
])('%s expands references', (loader, expected) => {
  expect(getEnv(`${loader} -- node a.js`)).toMatchObject(expected);
});

test('a value that grows beyond the limit is rejected', () => {
  expect(() => getEnv('dotenv -e growing.env -- node a.js')).toThrow('1000000 characters');
});
