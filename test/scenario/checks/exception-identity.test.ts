// An exception keeps its identity when its code moves, and shares it with no other statement.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { afterAll, expect, it } from 'vitest';

import { checkExceptions } from '../../../src/scenario/checks/exceptions.ts';
import { isFailedAssertion } from '../../../src/scenario/checks/failed-assertion.ts';
import { locateStatements } from '../../../src/scenario/checks/statement-name.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-identity-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const nameStatement = (frame: string): string => JSON.stringify(locateStatements([frame]));

/** Writes the code to a file, and returns the stack frame of its `^`. */
function createFrame(code: string, name = 'load', file = 'cart.js'): string {
  const path = join(folder, file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, code.replace('^', ''));
  const lines = code.slice(0, code.indexOf('^')).split('\n');
  return `    at ${name} (${pathToFileURL(path).href}:${lines.length}:${lines.at(-1)!.length + 1})`;
}

it.each([
  ['^send(a, "b");', "\n\n  ^send(a, 'b'); // moved", true],
  ['^send(a, b);', '^send(\n  a,\n\n  b,\n);', true],
  ['cart.items.^map(f);', 'cart\n  .items\n  .^map(f);', true],
  ['^send(a);', 'open(); ^send(a); close();', true],
  ['^each(() => {\n  one();\n});', '^each(() => {\n  two();\n});', true],
  ['^send(")");\none();', '^send(")");\ntwo();', true],
  ['^send(a);', '^send(b);', false],
  ['^send(\n  a\n);', '^send(\n  b\n);', false],
  ['a\n  .^map(f);', 'b\n  .^map(f);', false],
  ['^get("http://a");', '^get("http://b");', false],
  ['^one(); two();', 'one(); ^two();', false],
  ['^send(a);\nsend(a);', 'send(a);\n^send(a);', false],
])('%j and %j are one statement: %s', (one, other, isSame) => {
  expect(nameStatement(createFrame(one)) === nameStatement(createFrame(other))).toBe(isSame);
});

it.each([
  ['async Cart.load', 'cart.js', true],
  ['Object.load [as get]', 'cart.js', true],
  ['save', 'cart.js', false],
  ['load', 'order.js', false],
])('load in cart.js and %s in %s are one function: %s', (name, file, isSame) => {
  const [one, other] = [createFrame('^send();'), createFrame('^send();', name, file)];
  expect(nameStatement(one) === nameStatement(other)).toBe(isSame);
});

it.each([
  ['one', 'package.json', '{}', 'route.js'],
  ['moved/two', 'package.json', '{ "workspaces": ["*"] }', 'users/route.js'],
  ['three', 'pnpm-workspace.yaml', '', 'users/route.js'],
])('names a file of %s from the root of its package or workspace', (root, marker, text, file) => {
  const frame = createFrame('^send();', 'GET', `${root}/users/route.js`);
  writeFileSync(join(folder, root, marker), text);
  writeFileSync(join(folder, root, 'users/package.json'), '{}');
  expect(locateStatements([frame])).toEqual({ function: 'GET (route.js) `send()`', file });
});

const createError = (frames: readonly string[], fields: object = {}): Error =>
  Object.assign(new Error('broken'), { stack: ['Error: broken', ...frames].join('\n'), ...fields });

const HELPER = createFrame('return ^cart.items;', 'load', 'helper.js');
const THROWER = createFrame('throw ^new Error(reason);', 'fail', 'thrower.js');
const [FIRST, SECOND] = ['first', 'second'].map((name) =>
  createFrame('^go();', name, `${name}.js`),
);
const LIBRARY = '    at parse (/app/node_modules/parser/index.js:1:1)';
const NODE_JS = '    at afterConnect (node:net:1:1)';
const NAMES = ['api1', 'api2', 'cache', 'db'];

const crash = (frames: readonly string[], fields = {}, more = {}) => ({
  node: 0,
  event: 5,
  timeUs: 5,
  incarnation: 1,
  error: createError(frames, fields),
  ...more,
});
const from = (peer: number) => ({ socketEvent: { peer, isLost: true } });
const RESET = { code: 'ECONNRESET' };

it.each([
  ['replicas', crash([HELPER]), crash([HELPER], {}, { node: 1 }), 1],
  ['services', crash([HELPER]), crash([HELPER], {}, { node: 2 }), 2],
  ['classes', crash([HELPER]), crash([HELPER], { name: 'TypeError', stack: `x\n${HELPER}` }), 2],
  [
    'files of one name',
    crash([createFrame('^go();', 'GET', 'orders/route.js')]),
    crash([createFrame('^go();', 'GET', 'users/route.js')]),
    2,
  ],
  ['statements', crash([FIRST]), crash([SECOND]), 2],
  ['callers of a crash', crash([HELPER, FIRST]), crash([HELPER, SECOND]), 1],
  ['callers of a throw', crash([THROWER, FIRST]), crash([THROWER, SECOND]), 2],
  ['callers of a library', crash([LIBRARY, HELPER, FIRST]), crash([LIBRARY, HELPER, SECOND]), 2],
  ['callers of a connection', crash([HELPER, FIRST], RESET), crash([HELPER, SECOND], RESET), 2],
  [
    'callers of an assertion',
    crash([HELPER, FIRST], { name: 'AssertionError' }),
    crash([HELPER, SECOND], { name: 'AssertionError' }),
    2,
  ],
  [
    'connection errors',
    crash([FIRST], RESET),
    crash([FIRST], { name: 'TimeoutError' }, { node: 1 }),
    1,
  ],
  ['wrapped errors', crash([FIRST], RESET), crash([FIRST], { cause: RESET }, { node: 1 }), 1],
  ['peers', crash([NODE_JS], {}, from(2)), crash([NODE_JS], {}, from(3)), 2],
  ['errors of a peer', crash([NODE_JS], {}, from(2)), crash([LIBRARY], {}, from(2)), 1],
  ['functions of a library', crash([LIBRARY]), crash([LIBRARY.replace('parse ', 'send ')]), 2],
  [
    'system calls',
    crash([NODE_JS], { syscall: 'open' }),
    crash([NODE_JS], { syscall: 'read' }, { node: 1 }),
    2,
  ],
])('two %s count as this many failures: %#', (_, one, other, count) => {
  const { verdict, others } = checkExceptions(
    [one, other],
    (node) => NAMES[node]!,
    undefined,
    undefined,
    () => join(folder, 'helper.js'),
  );
  expect([verdict, 1 + others!.length]).toEqual(['violated', count]);
});

it.each([
  [[FIRST], { name: 'AssertionError' }, false, true],
  [[FIRST], { matcherResult: {} }, false, true],
  [[FIRST], {}, true, true],
  [[FIRST], {}, false, false],
  [[FIRST], { name: 'TypeError' }, true, false],
  [[FIRST], RESET, true, false],
  [[LIBRARY, FIRST], {}, true, false],
  [[NODE_JS], {}, true, false],
  [[], {}, true, false],
])('tells a failed assertion from a crash: %#', (frames, fields, isClient, expected) => {
  expect(isFailedAssertion(createError(frames, fields), isClient)).toBe(expected);
});
