import { describe, expect, test } from 'vitest';

import { describeStatement } from '../../../src/services/wire/calls/sql-text.ts';
import { matchesCall } from '../../../src/sim/calls/call-pattern.ts';
import { formatCall } from '../../sim/calls/call-lines.ts';
import { command, decode, int32, login, message, ready } from './conversation.ts';

/** Also checks that the segment size makes no difference, and that each pattern matches its call. */
function listCalls(...turns: readonly string[]): string[] {
  const calls = decode(turns);
  expect(decode(turns, 1).map(formatCall)).toEqual(calls.map(formatCall));
  for (const call of calls)
    expect(matchesCall(call.pattern, { ...call, pattern: '' }), call.pattern).toBe(true);
  return calls.map(formatCall);
}

describe('HTTP', () => {
  test('pipelined requests, bodies and chunked responses', () => {
    expect(
      listCalls(
        'POST /orders/17?x=1 HTTP/1.1\r\nContent-Length: 7\r\n\r\n{"n":1}GET /v2/a HTTP/1.1\r\n\r\n',
        'HTTP/1.1 201 Created\r\nTransfer-Encoding: chunked\r\n\r\n1\r\no\r\n1\r\nk\r\n0\r\n\r\nHTTP/1.1 503 X\r\nContent-Length: 0\r\n\r\n',
      ),
    ).toEqual(['POST /orders/17?x=1 {"n":1} => 201 ok', 'GET /v2/a => !503']);
  });

  test.each([
    ['/v2/orders/17/items?page=2', '/v2/orders/*/items'],
    ['/users/8d081023-c315-4692-8317-7f425d791ec6', '/users/*'],
    ['/users/ann@example.com', '/users/*'],
  ])('%s has the pattern %s', (path, pattern) => {
    expect(decode([`GET ${path} HTTP/1.1\r\n\r\n`])[0]?.pattern).toBe(`GET ${pattern}`);
  });

  test('a TLS handshake is skipped', () => {
    const hello = '\x16\x03\x03\0\x02hi';
    expect(listCalls(hello, hello, 'GET / HTTP/1.1\r\n\r\n', 'HTTP/1.1 204 X\r\n\r\n')).toEqual([
      'GET / => 204',
    ]);
  });

  test('WebSocket messages follow an upgrade', () => {
    expect(
      listCalls(
        'GET /chat HTTP/1.1\r\nUpgrade: websocket\r\n\r\n',
        'HTTP/1.1 101 X\r\nUpgrade: websocket\r\n\r\n\x81\x02hi',
        // Two masked fragments with a ping between them.
        '\x01\x81\x01\0\0\0`\x89\x80\0\0\0\0\x80\x81\x01\0\0\0c',
        '\x88\0',
      ),
    ).toEqual(['GET /chat => 101', '< message hi', 'send ab', '< close']);
  });
});

describe('Redis', () => {
  test('every command of a pipeline and a transaction', () => {
    expect(
      listCalls(
        command('multi') +
          command('set', 'a', 'x\r\ny') +
          command('exec') +
          command('get', 'b') +
          command('nope'),
        '+OK\r\n+QUEUED\r\n*1\r\n+OK\r\n$-1\r\n-ERR unknown\r\n',
      ),
    ).toEqual([
      'MULTI => OK',
      'SET a x y => QUEUED',
      'EXEC => [OK]',
      'GET b => (nil)',
      'NOPE => !ERR unknown',
    ]);
  });

  test.each(['*', '>'])('messages of type %s are pushes, and answer no command', (type) => {
    const reply = (...args: readonly string[]): string => type + command(...args).slice(1);
    expect(
      listCalls(
        command('subscribe', 'a', 'b') + command('ping'),
        `${reply('subscribe', 'a', '1')}${reply('subscribe', 'b', '2')}${reply('message', 'a', 'hi')}+PONG\r\n`,
      ),
    ).toEqual(['SUBSCRIBE a b => [subscribe, b, 2]', 'PING => PONG', '< message a hi']);
  });

  test('a list that looks like a message is a reply', () => {
    expect(listCalls(command('lrange', 'a'), command('message', 'a', 'b'))).toEqual([
      'LRANGE a => [message, a, b]',
    ]);
  });

  test('each script has its own pattern, and its source still matches', () => {
    const calls = decode([
      command('eval', 'return 1', '0') +
        command('evalsha', 'e0e1f9fabfc9d4800c877a703b823ac0578ff8db', '0'),
    ]);
    expect(calls.map(({ pattern }) => pattern)).toEqual(['EVAL e0e1f9fa*', 'EVALSHA e0e1f9fa*']);
    expect(matchesCall('eval return 1 0', calls[0]!)).toBe(true);
  });

  test('a verbatim string is shown without its format', () => {
    expect(listCalls(command('info'), '=6\r\ntxt:up\r\n')).toEqual(['INFO => up']);
  });

  test('HELLO is optional, unless it logs in', () => {
    const calls = decode([command('hello', '3') + command('hello', '3', 'auth', 'ann', 'secret')]);
    expect(calls.map(({ routine }) => routine)).toEqual(['optional', 'setup']);
  });

  test('passwords and long values are not shown', () => {
    const [auth, hello, set] = decode([
      command('auth', 'ann', 'secret') +
        command('hello', '3', 'auth', 'ann', 'secret') +
        command('set', 'a', 'x'.repeat(9000), 'NX'),
    ]);
    expect([auth?.text, hello?.text]).toEqual(['AUTH ***', 'HELLO 3 auth ***']);
    expect(set?.text).toMatch(/^SET a x{80}\.\.\. NX$/);
  });
});

describe('PostgreSQL', () => {
  const execute = (name: string, value: string): string =>
    message('B', `\0${name}\0\0\0\0\x01${int32(value.length)}${value}\0\0`) +
    message('E', `\0${int32(0)}`);
  const calls = (...turns: readonly string[]): string[] =>
    decode([...login, ...turns])
      .slice(1)
      .map(formatCall);

  test('a prepared statement is shown with its SQL and parameters', () => {
    expect(
      calls(
        message('P', 's1\0select $1\0\0\0') + message('S'),
        message('1') + ready,
        execute('s1', 'a') + message('S'),
        message('2') + message('D', `\0\x01${int32(1)}a`) + message('C', 'SELECT 1\0') + ready,
      ),
    ).toEqual(['prepare select $1 => OK', "select $1 ['a'] => 1 row: ['a']"]);
  });

  test('an error ends the statements before the next Sync', () => {
    expect(
      calls(
        message('P', '\0call f($1)\0\0\0') +
          execute('', '1') +
          execute('', '2') +
          message('S') +
          message('Q', 'rollback\0'),
        message('1') +
          message('E', 'SERROR\0C40001\0Mconflict\0\0') +
          ready +
          message('C', 'ROLLBACK\0') +
          ready,
      ),
    ).toEqual([
      'call f($1) [1] => !ERROR 40001: conflict',
      expect.stringContaining('[2] => !skipped'),
      'rollback => ROLLBACK',
    ]);
  });

  test('a notification is a push', () => {
    expect(calls('', message('A', `${int32(1)}jobs\0x\0`))).toEqual(['< notification jobs x']);
  });

  test('the login follows a refused request for TLS', () => {
    expect(decode([message('', int32(80_877_103)), 'N', ...login]).map(formatCall)).toEqual([
      'login => OK',
    ]);
  });

  test.each([
    ["insert into orders values (1, 'a')", 'insert into orders *'],
    ['/* 17 */ SELECT a, b\n  FROM "public"."t" WHERE id = 4', 'SELECT * FROM "public"."t" *'],
    ["select 'x from y' from t", 'select * from t'],
    ['with a as (select 1 for update) update jobs set x = 1', 'with * update jobs *'],
    ['select pg_advisory_lock(7)', 'select pg_advisory_lock*'],
    ['savepoint s12', 'savepoint *'],
    ['COMMIT', 'COMMIT'],
  ])('%j has the pattern %s', (sql, pattern) => {
    expect(describeStatement('postgres', sql).pattern).toBe(pattern);
  });
});

test.each(['hello\n', 'PING'])('each turn of an unknown protocol is one call: %j', (text) => {
  expect(listCalls(text, 'a', text)).toEqual(['data => data', 'data']);
});

test('bytes that violate a protocol are not an error', () => {
  expect(decode(['*1\r\n$1\r\na\r\n', 'nonsense\r\n', 'more']).map(formatCall)).toEqual([
    'A',
    'data',
  ]);
});
