import { expect, test } from 'vitest';

import type { CallKind } from '../../../src/sim/calls/call.ts';
import { matchesCall } from '../../../src/sim/calls/call-pattern.ts';

const call = (text: string, command = text, kind: CallKind = 'request') => ({
  kind,
  text,
  command,
  pattern: 'other',
});

test.each([
  ['SET lock *', call('set lock 1 NX'), true],
  ['set lock', call('SET lock 1'), false],
  ['GET /orders', call('GET /orders?page=2'), true],
  ['GET /a.b', call('GET /axb'), false],
  ['a*a', call('a'), false],
  ['*/items/*', call('GET /orders/1/items/2'), true],
  ['select $1', call('select $1 [7]', 'select $1'), true],
  ['*[7]', call('select $1 [7]', 'select $1'), true],
  ['OTHER', call('anything'), true],
  ['*', call('connect', 'connect', 'connect'), false],
  ['*', call('login', 'login', 'handshake'), false],
  ['*', call('message a', 'message a', 'push'), false],
  ['message *', call('message a', 'message a', 'push'), true],
])('the pattern %s and the call %j: %s', (pattern, candidate, isMatch) => {
  expect(matchesCall(pattern, candidate)).toBe(isMatch);
});

test('a wildcard includes the login of a new connection', () => {
  expect(matchesCall('*', call('login', 'login', 'handshake'), true)).toBe(true);
  expect(matchesCall('*', call('connect', 'connect', 'connect'), true)).toBe(false);
});

test('many wildcards do not backtrack', () => {
  expect(matchesCall(`${'*a'.repeat(30)}*b`, call('a'.repeat(10_000)))).toBe(false);
});
