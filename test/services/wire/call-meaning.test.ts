import { describe, expect, test } from 'vitest';

import type { Baseline } from '../../../src/services/auto/baseline.ts';
import { findCallRoles } from '../../../src/services/planned-runs/call-roles.ts';
import { writeBson } from '../../../src/services/servers/mongodb/bson.ts';
import { MongodbDecoder } from '../../../src/services/servers/mongodb/call-decoder.ts';
import type { Document, Value } from '../../../src/services/servers/mongodb/values.ts';
import { MysqlDecoder } from '../../../src/services/servers/mysql/call-decoder.ts';
import { errorPacket, packet } from '../../../src/services/servers/mysql/packets.ts';
import {
  findMessageMeaning,
  findMethodMeaning,
} from '../../../src/services/wire/calls/grpc-meaning.ts';
import { findSqlMeaning } from '../../../src/services/wire/calls/sql-meaning.ts';
import { txnRequest } from '../../../src/services/wire/etcd-messages.ts';
import { isWrite } from '../../../src/sim/calls/call-meaning.ts';
import type { Call } from '../../../src/sim/calls/call.ts';
import { formatMeaning } from '../../sim/calls/call-lines.ts';
import { command, decode, int32, login, message, ready } from './conversation.ts';

const toCommands = (...lines: readonly string[]): string =>
  lines.map((line) => command(...line.split(' '))).join('');

/** Decodes simple queries, each with its command tag. */
const decodePostgres = (...statements: readonly (string | [string, string])[]): Call[] =>
  decode([
    ...login,
    ...statements.flatMap((one) => {
      const [sql, response] = typeof one === 'string' ? [one, message('C', 'OK\0')] : one;
      return [message('Q', `${sql}\0`), response + ready];
    }),
  ]).slice(1);

/** Lists each transaction as the positions of its calls and its outcome. */
function listTransactions(calls: readonly Call[]): string[] {
  return [...new Set(calls.flatMap(({ transaction }) => transaction ?? []))].map((one) => {
    const outcome = one.end === null ? 'open' : one.isRolledBack ? 'rollback' : 'commit';
    return `${one.calls.map((call) => calls.indexOf(call)).join(' ')} ${outcome}`;
  });
}

test.each([
  ['redis', ['GET a'], false],
  ['redis', ['SET a 1'], true],
  ['redis', ['XRANGE s - +'], false],
  ['redis', ['XLEN s'], false],
  ['redis', ['TYPE a'], false],
  ['redis', ['HSCAN h 0'], false],
  ['redis', ['STRLEN a'], false],
  ['redis', ['HKEYS h'], false],
  ['redis', ['ZCOUNT z 0 1'], false],
  ['redis', ['GETEX a EX 1'], true],
  ['postgres', ['with x as (select 1) select * from x'], false],
  ['postgres', ['with x as (select 1) update jobs set done = true'], true],
  ['postgres', ['begin', 'end', 'update jobs set done = true'], true],
])('the planner and the story agree on whether %s %j writes', (protocol, texts, writes) => {
  const calls = protocol === 'redis' ? decode([toCommands(...texts)]) : decodePostgres(...texts);
  const nodes = [{ role: 'service' }, { role: 'server' }];
  const roles = findCallRoles({ calls, nodes } as unknown as Baseline);
  expect([roles.get(calls.at(-1)!)?.isWrite, isWrite(calls.at(-1)!)]).toEqual([writes, writes]);
});

test.each([
  ['GET /a?b=1', 'read: read /a?b=1'],
  ['POST /a', 'write: update /a'],
  ['DELETE /a/1', 'write: delete /a/1'],
])('HTTP %s means %s', (line, meaning) => {
  expect(formatMeaning(decode([`${line} HTTP/1.1\r\n\r\n`])[0]!)).toBe(meaning);
});

describe('Redis', () => {
  test.each([
    ['evalsha abc 2 a b c', 'write: update a, update b'],
    ['EVAL_RO x 1 a', 'read: read a'],
    ['MSET a 1 b 2', 'write: replace a, replace b'],
    ['SORT a', 'read: read a'],
    ['WATCH a', 'read: lock a'],
    ['BRPOP a b 5', 'write (request BRPOP): update a, update b'],
    ['XREADGROUP GROUP g c BLOCK 0 STREAMS s >', 'write (request XREADGROUP): update s'],
    ['PUBLISH news x', 'write: insert news'],
    ['SUBSCRIBE news', 'read (subscribe SUBSCRIBE): read news'],
    ['PUNSUBSCRIBE', 'none (unsubscribe PSUBSCRIBE)'],
    ['SCRIPT LOAD x', 'none'],
    ['CLIENT SETINFO a b', 'optional'],
    ['PING', 'heartbeat'],
  ])('%s means %s', (line, meaning) => {
    expect(formatMeaning(decode([toCommands(line)])[0]!)).toBe(meaning);
  });

  test('a pipeline has one transaction for each MULTI', () => {
    const calls = decode([
      toCommands('MULTI', 'INCR a', 'EXEC', 'GET a', 'MULTI', 'EXEC', 'MULTI', 'DISCARD', 'MULTI'),
      '+OK\r\n+QUEUED\r\n*1\r\n:1\r\n$-1\r\n+OK\r\n*-1\r\n+OK\r\n+OK\r\n+OK\r\n',
    ]);
    expect(listTransactions(calls)).toEqual([
      '0 1 2 commit',
      '4 5 rollback',
      '6 7 rollback',
      '8 open',
    ]);
  });
});

describe('PostgreSQL', () => {
  test.each([
    ["UPDATE public.Seats SET n = 1 WHERE id = 'it''s'", "write: update seats/id=it's"],
    ['update t set n = $1 where version = 3 and id = $2::text', 'write: update t/id=b'],
    ['select * from t where id = $3', 'read: read t'],
    ['select * from t where id = 1 or id = 2', 'read: read t'],
    ['select * from t where n = 1 + m', 'read: read t'],
    ['select * from t where id <= 1', 'read: read t'],
    ['delete from t where "id" in ($1, 8)', 'write: delete t/id=7, delete t/id=8'],
    [
      'SELECT "public"."User"."from" FROM "public"."User" WHERE ("public"."User"."id" = $1 AND 1=1)',
      'read: read user/id=7',
    ],
    [
      'select * from a x join b as y on x.k = y.k, c where y.id = 2',
      'read: read a, read b/id=2, read c',
    ],
    ['select * from a where id = 1 union select * from b', 'read: read a/id=1, read b'],
    ['select (select n from b where id = 2) from a', 'read: read a, read b/id=2'],
    ['select extract(year from d), a is distinct from b from t', 'read: read t'],
    ["select 'delete from t', $$ update u $$ /* from v */ from w", 'read: read w'],
    ['select * from unnest($1) u', 'read'],
    ['select * from t where sku = $2 for no key update', 'read: lock t/sku=b'],
    [
      'with next as (select id from jobs limit 1 for update skip locked) update jobs j set s = 1 from next where j.id = next.id',
      'write (request polling): update jobs, lock jobs',
    ],
    [
      'with moved as (delete from a where id = 1 returning *) insert into b select * from moved',
      'write: insert b, delete a/id=1',
    ],
    [
      'insert into t (at, id) values (coalesce(a, b), $1), (now(), 8) returning id',
      'write: insert t/id=7, insert t/id=8',
    ],
    ['insert into t (id, n) values (default, 1)', 'write: insert t'],
    [
      'insert into t (sku, n) values ($2, 1) on conflict (sku) do update set n = 2',
      'write: update t/sku=b',
    ],
    ['insert into a select * from b where id = 1', 'write: insert a, read b/id=1'],
    [
      'merge into a using b on a.id = b.id when not matched then insert values (1)',
      'write: update a, read b',
    ],
    ['truncate table a, b', 'write: delete a, delete b'],
    ["select pg_notify('a', 'b')", 'write'],
    ['select pg_try_advisory_xact_lock($1)', 'read: lock advisory lock 7'],
    ['select 1 from t', 'read: read t'],
    ['SELECT 1+1 AS result', 'heartbeat'],
    ["set time zone 'UTC'; set a = 1", 'setup'],
    ['set a = 1; delete from t', 'write: delete t'],
    ['listen jobs', 'read (subscribe polling)'],
    ['call transfer(1)', 'unknown'],
    ['rollback to savepoint a', 'none'],
  ])('%s means %s', (sql, meaning) => {
    expect(formatMeaning(findSqlMeaning('postgres', sql, ['7', "'b'", 'null']))).toBe(meaning);
  });

  test('a prepared statement touches the row of its parameter when it is executed', () => {
    const calls = decode([
      ...login,
      message('P', 's\0delete from t where id = $1\0\0\0') + message('S'),
      message('1') + ready,
      message('B', `\0s\0\0\0\0\x01${int32(1)}a\0\0`) + message('E', `\0${int32(0)}`),
    ]);
    expect(calls.map(formatMeaning)).toEqual(['setup', 'none', 'write: delete t/id=a']);
  });

  test.each([
    [['begin', 'savepoint a', 'rollback to a', 'end', 'select 1'], ['0 1 2 3 commit']],
    [
      ['start transaction', 'abort', 'begin; delete from t; commit'],
      ['0 1 rollback', '2 commit'],
    ],
    [
      ['begin', 'commit and chain', 'create table t ()'],
      ['0 1 commit', '1 2 open'],
    ],
    [['begin', "select 'a; commit'", 'prepare "s" as select 1'], ['0 1 2 open']],
    [['begin', ['commit', message('C', 'ROLLBACK\0')]], ['0 1 rollback']],
    [['begin', ['commit', message('E', 'SERROR\0C40001\0Mconflict\0\0')]], ['0 1 rollback']],
  ] as [Parameters<typeof decodePostgres>, string[]][])(
    '%j has the transactions %j',
    (statements, transactions) => {
      expect(listTransactions(decodePostgres(...statements))).toEqual(transactions);
    },
  );
});

describe('MySQL', () => {
  const ok = (status: number): Buffer => packet(1, Buffer.from([0, 0, 0, status, 0, 0, 0]));
  const decodeMysql = (...statements: readonly (string | [string, Buffer])[]): Call[] => {
    const turns = statements.flatMap((one) => {
      const [sql, response] = typeof one === 'string' ? [one, ok(2)] : one;
      return [packet(0, Buffer.from(`\x03${sql}`)), response];
    });
    const texts = [packet(1, Buffer.alloc(32)), ok(2), ...turns].map((one) =>
      one.toString('latin1'),
    );
    return decode(texts, Infinity, (sink) => new MysqlDecoder(sink)).slice(1);
  };

  test.each([
    ["update `t` set a = '?\\'', b = ? where `t`.`id` = ? # from u", 'write: update t/id=b'],
    ['select * from t where name = "a b" lock in share mode', 'read: lock t/name=a b'],
    ['insert into t (id) values (?) on duplicate key update n = 1', 'write: update t/id=7'],
    ['replace into t (id) values (1)', 'write: replace t/id=1'],
  ])('%s means %s', (sql, meaning) => {
    expect(formatMeaning(findSqlMeaning('mysql', sql, ['7', "'b'"]))).toBe(meaning);
  });

  test('a definition commits, and a deadlock rolls back', () => {
    const deadlock = errorPacket(1, 1213, '40001', 'Deadlock found');
    const calls = decodeMysql(
      'begin',
      'drop table t',
      'begin',
      ['delete from t', deadlock],
      'do 1',
    );
    expect(listTransactions(calls)).toEqual(['0 1 commit', '2 3 rollback']);
  });

  test('without autocommit, the use of a table begins a transaction', () => {
    const calls = decodeMysql(
      ['set autocommit = 0', ok(0)],
      'delete from t',
      'rollback',
      'delete from t',
      ['set autocommit = 1', ok(2)],
      'delete from t',
    );
    expect(listTransactions(calls)).toEqual(['1 2 rollback', '3 4 commit']);
  });
});

describe('MongoDB', () => {
  const toValue = (value: unknown): Value =>
    typeof value !== 'object' || value === null
      ? (value as Value)
      : Array.isArray(value)
        ? value.map(toValue)
        : new Map(Object.entries(value).map(([name, field]) => [name, toValue(field)]));
  const encode = (document: object): string => {
    const bytes = Buffer.concat([Buffer.alloc(21), writeBson(toValue(document) as Document)]);
    bytes.writeInt32LE(bytes.length);
    bytes.writeInt32LE(2013, 12);
    return bytes.toString('latin1');
  };
  const decodeMongodb = (...commands: readonly object[]): Call[] =>
    decode([commands.map(encode).join('')], Infinity, (sink) => new MongodbDecoder(sink));

  test.each([
    [{ find: 'c', filter: { n: 1, _id: { $in: [1, 2] } } }, 'read: read c/_id=1, read c/_id=2'],
    [{ find: 'c', filter: { n: { $gt: 1 } } }, 'read: read c'],
    [{ insert: 'c', documents: [{ _id: 'a' }, { n: 1 }] }, 'write: insert c/_id=a, insert c'],
    [{ update: 'c', updates: [{ q: { sku: 'a' }, u: { _id: 1 } }] }, 'write: update c/sku=a'],
    [{ findAndModify: 'c', query: { _id: 1 }, remove: true }, 'write: delete c/_id=1'],
    [
      { aggregate: 'c', pipeline: [{ $lookup: { from: 'd' } }, { $merge: { into: 'e' } }] },
      'write: read c, read d, update e',
    ],
    [{ aggregate: 'c', pipeline: [{ $changeStream: {} }] }, 'read (open cursor): read c'],
    [{ getMore: 1, collection: 'c' }, 'read (continue cursor): read c'],
    [{ hello: 1 }, 'heartbeat'],
  ])('%j means %s', (document, meaning) => {
    expect(formatMeaning(decodeMongodb(document)[0]!)).toBe(meaning);
  });

  test('transactions belong to sessions, and a repeated commit to its transaction', () => {
    const session = (id: string): object => ({ lsid: { id }, txnNumber: 1, autocommit: false });
    const calls = decodeMongodb(
      { find: 'c', startTransaction: true, ...session('a') },
      { find: 'c', startTransaction: true, ...session('b') },
      { insert: 'c', documents: [], lsid: { id: 'c' }, txnNumber: 1 },
      { commitTransaction: 1, ...session('a') },
      { abortTransaction: 1, ...session('b') },
      { commitTransaction: 1, ...session('a') },
    );
    expect(listTransactions(calls)).toEqual(['0 3 5 commit', '1 4 rollback']);
  });
});

describe('gRPC', () => {
  test.each([
    ['shop.Orders/GetOrder', 'read'],
    ['shop.Orders/Listen', undefined],
    ['etcdserverpb.Lease/LeaseGrant', 'write'],
  ])('%s has the effect %s', (method, effect) => {
    expect(findMethodMeaning(method).effect).toBe(effect);
  });

  test.each([
    [{ request_put: { key: 'b' } }, 'write: lock a, replace b'],
    [{ request_range: { key: 'b', range_end: 'c' } }, 'read: lock a, read b'],
  ])('an etcd transaction with %j means %s', (operation, meaning) => {
    const request = txnRequest.encode({ compare: [{ key: 'a' }], success: [operation] });
    expect(formatMeaning(findMessageMeaning('etcdserverpb.KV/Txn', request))).toBe(meaning);
  });
});
