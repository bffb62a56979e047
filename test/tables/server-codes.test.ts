// The error codes of the simulated servers, which real clients act on, and the codes that the checks
// look for. Each expectation names its source.

import { readdirSync, readFileSync } from 'node:fs';
import { constants as http2 } from 'node:http2';

import { describe, expect, test } from 'vitest';

import { STORE_COMMANDS } from '../../src/redis/index.ts';
import { DEADLOCK_CODES, FIXES_BY_CODE } from '../../src/services/experiments/fixes.ts';
import { MISSING_QUEUE_CODES } from '../../src/services/fault-tolerance/workers-recover.ts';
import { ERROR_NAMES } from '../../src/services/node-internals/library/http2-binding.ts';
import * as sqlite from '../../src/services/runtime/sqlite/engine/result-codes.ts';
import { ERROR as KAFKA_ERROR } from '../../src/services/servers/kafka/errors.ts';
import { ADVERTISED_VERSIONS, readHeader } from '../../src/services/servers/kafka/wire/apis.ts';
import { findCommandMeaning } from '../../src/services/servers/mongodb/call-meaning.ts';
import { isReadCommand, isWriteCommand } from '../../src/services/servers/mongodb/commands.ts';
import { fail, notSimulated } from '../../src/services/servers/mongodb/errors.ts';
import { WRITE_CONFLICT } from '../../src/services/servers/mongodb/locks.ts';
import { RETRYABLE_COMMANDS } from '../../src/services/servers/mongodb/operation.ts';
import { hasStateError } from '../../src/services/servers/mongodb/responses.ts';
import { ERRORS as MYSQL_HOST_ERRORS } from '../../src/services/servers/mysql/host-access.ts';
import { FAILURES } from '../../src/services/servers/postgres/sessions/sessions.ts';
import { AmqpError } from '../../src/services/servers/rabbitmq/errors.ts';
import * as redis from '../../src/services/servers/redis/blocking-commands.ts';
import { MAY_REPLICATE } from '../../src/services/servers/redis/redis-server.ts';
import { MODES } from '../../src/services/servers/zookeeper/call-decoder.ts';
import * as zookeeper from '../../src/services/servers/zookeeper/operations.ts';
import { BytesReader } from '../../src/services/wire/bytes.ts';
import { findSqlMeaning } from '../../src/services/wire/calls/sql-meaning.ts';
import * as frames from '../../src/services/wire/http2/frames.ts';
import { mapValues } from '../../src/util/index.ts';
import { readRecording } from '../conformance/recordings.ts';
import { RECORDING } from '../conformance/redis/redis-meaning.ts';
import { parseCodes, range, toConstantName, words } from './names.ts';

/** kafkajs 2.2 (protocol/error.js), and Kafka's Errors.java from 95 on. */
const KAFKA = parseCodes(`
    -1 UNKNOWN NONE OFFSET_OUT_OF_RANGE CORRUPT_MESSAGE UNKNOWN_TOPIC_OR_PARTITION
    5 LEADER_NOT_AVAILABLE NOT_LEADER_FOR_PARTITION REQUEST_TIMED_OUT 10 MESSAGE_TOO_LARGE
    12 OFFSET_METADATA_TOO_LARGE 14 GROUP_LOAD_IN_PROGRESS GROUP_COORDINATOR_NOT_AVAILABLE
    NOT_COORDINATOR_FOR_GROUP INVALID_TOPIC_EXCEPTION RECORD_LIST_TOO_LARGE NOT_ENOUGH_REPLICAS
    NOT_ENOUGH_REPLICAS_AFTER_APPEND INVALID_REQUIRED_ACKS ILLEGAL_GENERATION
    INCONSISTENT_GROUP_PROTOCOL INVALID_GROUP_ID UNKNOWN_MEMBER_ID INVALID_SESSION_TIMEOUT
    REBALANCE_IN_PROGRESS 35 UNSUPPORTED_VERSION TOPIC_ALREADY_EXISTS INVALID_PARTITIONS
    INVALID_REPLICATION_FACTOR INVALID_REPLICA_ASSIGNMENT INVALID_CONFIG 42 INVALID_REQUEST
    UNSUPPORTED_FOR_MESSAGE_FORMAT POLICY_VIOLATION OUT_OF_ORDER_SEQUENCE_NUMBER
    47 INVALID_PRODUCER_EPOCH 53 TRANSACTIONAL_ID_AUTHORIZATION_FAILED 68 NON_EMPTY_GROUP
    GROUP_ID_NOT_FOUND FETCH_SESSION_ID_NOT_FOUND 74 FENCED_LEADER_EPOCH UNKNOWN_LEADER_EPOCH
    78 OFFSET_NOT_AVAILABLE MEMBER_ID_REQUIRED 82 FENCED_INSTANCE_ID 86 GROUP_SUBSCRIBED_TO_TOPIC
    INVALID_RECORD 95 INVALID_UPDATE_VERSION 100 UNKNOWN_TOPIC_ID 107 INELIGIBLE_REPLICA`);

/** MongoDB's src/mongo/base/error_codes.yml. */
const MONGODB = parseCodes(`
    2 BadValue 9 FailedToParse 13 Unauthorized TypeMismatch Overflow 18 AuthenticationFailed
    20 IllegalOperation 24 LockTimeout 26 NamespaceNotFound IndexNotFound PathNotViable
    40 ConflictingUpdateOperators 43 CursorNotFound 47 NoMatchingDocument NamespaceExists
    50 MaxTimeMSExpired 52 DollarPrefixedFieldName InvalidIdField 56 EmptyFieldName
    59 CommandNotFound 64 WriteConcernTimeout 66 ImmutableField CannotCreateIndex
    72 InvalidOptions InvalidNamespace 79 UnknownReplWriteConcern 85 IndexOptionsConflict
    IndexKeySpecsConflict 91 ShutdownInProgress 95 NotSecondary 100 UnsatisfiableWriteConcern
    112 WriteConflict 117 ConflictingOperationInProgress 125 CommandFailed
    168 InvalidPipelineOperator 171 CannotIndexParallelArrays 175 QueryPlanKilled
    189 PrimarySteppedDown 197 InvalidIndexSpecificationOption 238 NotImplemented SnapshotTooOld
    241 ConversionFailure 251 NoSuchTransaction 256 TransactionCommitted 260 InvalidResumeToken
    262 ExceededTimeLimit OperationNotSupportedInTransaction 280 ChangeStreamFatalError
    286 ChangeStreamHistoryLost 352 UnsupportedOpQueryCommand 10107 NotWritablePrimary
    10334 BSONObjectTooLarge 11000 DuplicateKey 11600 InterruptedAtShutdown
    11602 InterruptedDueToReplStateChange 13435 NotPrimaryNoSecondaryOk NotPrimaryOrSecondary
    50768 NotARetryableWriteCommand`);

/** PostgreSQL's src/backend/utils/errcodes.txt. */
const SQLSTATE = {
  unique_violation: '23505',
  idle_in_transaction_session_timeout: '25P03',
  invalid_authorization_specification: '28000',
  invalid_password: '28P01',
  serialization_failure: '40001',
  deadlock_detected: '40P01',
  too_many_connections: '53300',
  lock_not_available: '55P03',
  query_canceled: '57014',
  admin_shutdown: '57P01',
  cannot_connect_now: '57P03',
  idle_session_timeout: '57P05',
};

/** mysql2 3 (constants/errors.js). The last one exists only in MariaDB. */
const MYSQL = parseCodes(`
    1062 DUP_ENTRY 1126 CANT_OPEN_LIBRARY 1213 LOCK_DEADLOCK 1286 UNKNOWN_STORAGE_ENGINE
    1290 OPTION_PREVENTS_STATEMENT 4166 LOAD_INFILE_CAPABILITY_DISABLED`);

/** amqplib 0.10 (defs.js). AMQP 0-9-1 calls the first four soft errors. */
const AMQP = parseCodes(`
    403 ACCESS_REFUSED NOT_FOUND RESOURCE_LOCKED PRECONDITION_FAILED 320 CONNECTION_FORCED
    501 FRAME_ERROR SYNTAX_ERROR COMMAND_INVALID CHANNEL_ERROR UNEXPECTED_FRAME
    530 NOT_ALLOWED 540 NOT_IMPLEMENTED`);

/** Requires that each entry has the number that the source gives to its name. */
function expectCodes(table: object, source: object, renamed: Record<string, string> = {}): void {
  expect(table).toEqual(
    Object.fromEntries(
      Object.keys(table).map((name) => [name, source[renamed[name] ?? toConstantName(name)]]),
    ),
  );
}

/** Finds the codes that a server writes at the place of their use. */
function findInSource(server: string, pattern: RegExp): string[][] {
  const folder = new URL(`../../src/services/servers/${server}/`, import.meta.url);
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(new URL(file, folder), 'utf8'))
    .flatMap((text) => [...text.matchAll(pattern)].map(([, ...groups]) => groups));
}

test("Kafka's requests (the API keys of its protocol guide)", () => {
  const source = parseCodes(`
    Produce Fetch ListOffsets Metadata 8 OffsetCommit OffsetFetch FindCoordinator JoinGroup Heartbeat
    LeaveGroup SyncGroup DescribeGroups ListGroups SaslHandshake ApiVersions CreateTopics DeleteTopics
    DeleteRecords InitProducerId OffsetForLeaderEpoch AddPartitionsToTxn AddOffsetsToTxn EndTxn
    WriteTxnMarkers TxnOffsetCommit DescribeAcls CreateAcls DeleteAcls DescribeConfigs AlterConfigs
    AlterReplicaLogDirs DescribeLogDirs SaslAuthenticate CreatePartitions CreateDelegationToken
    RenewDelegationToken ExpireDelegationToken DescribeDelegationToken DeleteGroups ElectLeaders
    IncrementalAlterConfigs AlterPartitionReassignments ListPartitionReassignments OffsetDelete
    DescribeClientQuotas AlterClientQuotas DescribeUserScramCredentials AlterUserScramCredentials
    55 DescribeQuorum 57 UpdateFeatures 60 DescribeCluster DescribeProducers 64 UnregisterBroker
    DescribeTransactions ListTransactions 68 ConsumerGroupHeartbeat ConsumerGroupDescribe
    74 ListClientMetricsResources DescribeTopicPartitions`);
  const names = ADVERTISED_VERSIONS.map(({ apiKey }) => {
    const header = Buffer.alloc(10);
    header.writeInt16BE(apiKey);
    return [readHeader(new BytesReader(header)).name, apiKey];
  });
  expect(Object.fromEntries(names)).toEqual(source);
});

test('Kafka', () => {
  expectCodes(KAFKA_ERROR, KAFKA, {
    unknownServerError: 'UNKNOWN',
    notLeaderOrFollower: 'NOT_LEADER_FOR_PARTITION',
    coordinatorLoadInProgress: 'GROUP_LOAD_IN_PROGRESS',
    coordinatorNotAvailable: 'GROUP_COORDINATOR_NOT_AVAILABLE',
    notCoordinator: 'NOT_COORDINATOR_FOR_GROUP',
    invalidTopic: 'INVALID_TOPIC_EXCEPTION',
    unknownMember: 'UNKNOWN_MEMBER_ID',
    outOfOrderSequence: 'OUT_OF_ORDER_SEQUENCE_NUMBER',
    transactionalIdRefused: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  });
});

test('AMQP closes only the channel after a soft error', () => {
  for (const [index, [name, code]] of Object.entries(AMQP).entries())
    expect(new AmqpError(name, ''), name).toMatchObject({ code, endsConnection: index >= 4 });
});

describe('ZooKeeper', () => {
  test('errors (node-zookeeper-client 1.1, Exception.js)', () => {
    const source = parseCodes(`
      0 OK -2 RUNTIME_INCONSISTENCY -6 UNIMPLEMENTED -8 BAD_ARGUMENTS -101 NO_NODE -103 BAD_VERSION
      -108 NO_CHILDREN_FOR_EPHEMERALS -110 NODE_EXISTS -111 NOT_EMPTY -112 SESSION_EXPIRED
      -115 AUTH_FAILED`);
    expectCodes(zookeeper.ERROR, source);
  });

  test('requests (ZooDefs.OpCode)', () => {
    const source = parseCodes(`
      1 create delete exists getData setData getACL setACL getChildren sync 11 ping getChildren2
      check multi create2 reconfig checkWatches removeWatches createContainer 21 createTTL multiRead
      100 auth setWatches sasl getEphemerals getAllChildrenNumber setWatches2 addWatch
      -11 closeSession -1 error`);
    expect(zookeeper.OP).toEqual(source);
    const writes = [...MODES].filter(([, mode]) => !['read', 'lock'].includes(mode));
    expect(writes.map(([name]) => name).sort()).toEqual(
      words(
        'closeSession create create2 createContainer createTTL delete multi reconfig setACL setData',
      ),
    );
  });
});

describe('MongoDB', () => {
  const command = (name: string) => new Map([[name, 'collection']]);

  test('each error has the code of its name', () => {
    const pairs = findInSource('mongodb', /MongoFailure\(\s*([\d_]+),\s*'(\w+)'/g);
    expect(pairs.length).toBeGreaterThan(40);
    for (const [code, name] of pairs)
      expect(Number(code!.replaceAll('_', '')), name).toBe(
        MONGODB[name] ?? Number(name.replace('Location', '')),
      );
    expect([WRITE_CONFLICT, notSimulated('').code]).toEqual([
      MONGODB.WriteConflict,
      MONGODB.NotImplemented,
    ]);
  });

  test('an error that is thrown by its code has its name', () => {
    const names = words(`BadValue FailedToParse TypeMismatch ConflictingUpdateOperators
      DollarPrefixedFieldName EmptyFieldName ImmutableField InvalidOptions CannotIndexParallelArrays
      ConversionFailure`);
    for (const codeName of names)
      expect(() => fail(MONGODB[codeName], '')).toThrow(expect.objectContaining({ codeName }));
  });

  test('state changes are the "recovering" and "not primary" errors of the Node.js driver', () => {
    const names =
      words(`ShutdownInProgress PrimarySteppedDown NotWritablePrimary InterruptedAtShutdown
      InterruptedDueToReplStateChange NotPrimaryNoSecondaryOk NotPrimaryOrSecondary`);
    expect(range(0, 14_000).filter((code) => hasStateError(new Map([['code', code]])))).toEqual(
      names.map((name) => MONGODB[name]),
    );
  });

  test("commands that read, write and can be retried (the manual's Database Commands)", () => {
    const retryable = words('insert update delete findAndModify');
    const writes = [
      ...retryable,
      ...words('create collMod drop dropDatabase createIndexes dropIndexes'),
    ];
    const reads = words('find count distinct listCollections listDatabases listIndexes');
    const all = [...writes, ...reads];
    expect([...RETRYABLE_COMMANDS]).toEqual(retryable);
    expect(all.filter((name) => isWriteCommand(command(name)))).toEqual(writes);
    expect(all.filter((name) => isReadCommand(command(name)))).toEqual(reads);
    // The meaning of these depends on their statements.
    for (const name of all.filter((one) => !retryable.includes(one)))
      expect(findCommandMeaning(name, 'collection', command(name)).effect, name).toBe(
        writes.includes(name) ? 'write' : 'read',
      );
  });
});

test('PostgreSQL ends a statement or a session with its SQLSTATE', () => {
  expect(mapValues(FAILURES, ([code]) => code)).toEqual({
    statement_timeout: SQLSTATE.query_canceled,
    lock_timeout: SQLSTATE.lock_not_available,
    deadlock_timeout: SQLSTATE.deadlock_detected,
    idle_in_transaction_session_timeout: SQLSTATE.idle_in_transaction_session_timeout,
    idle_session_timeout: SQLSTATE.idle_session_timeout,
    cancel: SQLSTATE.query_canceled,
    terminate: SQLSTATE.admin_shutdown,
  });
});

test('PostgreSQL refuses a connection with its SQLSTATE', () => {
  // Not product wording: the first word of each message of PostgreSQL.
  const codes = {
    terminating: SQLSTATE.admin_shutdown,
    the: SQLSTATE.cannot_connect_now,
    role: SQLSTATE.invalid_authorization_specification,
    password: SQLSTATE.invalid_password,
    text: SQLSTATE.invalid_password,
    sorry: SQLSTATE.too_many_connections,
  };
  const found = findInSource('postgres', /errorResponse\(\s*'FATAL',\s*'(\w{5})',\s*\W?(\w+)/g);
  expect(new Set(found.map(([, word]) => word))).toEqual(new Set(Object.keys(codes)));
  for (const [code, word] of found) expect(code, word).toBe(codes[word]);
});

test("MySQL's errors have their SQLSTATE (MariaDB 10.11, errmsg-utf8.txt)", () => {
  const source = {
    ER_UNKNOWN_COM_ERROR: '1047 08S01',
    ER_LOCK_WAIT_TIMEOUT: '1205 HY000',
    ER_LOCK_DEADLOCK: '1213 40001',
    ER_STATEMENT_TIMEOUT: '1969 70100',
  };
  const found = findInSource('mysql', /errorPacket\(\s*1,\s*([\d_]+),\s*'(\w{5})'/g);
  expect(found.map(([code, state]) => `${code.replace('_', '')} ${state}`).sort()).toEqual(
    Object.values(source),
  );
});

describe('SQL (the SQL Commands of the manual of PostgreSQL 15)', () => {
  const split = (text: string): string[] => text.split(';').map((sql) => sql.trim());

  test.each([
    [
      'write',
      `insert into t values (1); update t set a = 1; delete from t; truncate t; copy t from stdin;
      merge into t using s on true when matched then delete; select * into u from t;
      with c as (table t) select a into u from c;
      with d as (delete from t returning a) select a from d; create table t (a int); drop table t;
      alter table t add b int; comment on table t is ''; grant all on t to u; revoke all on t from u;
      refresh materialized view v; notify c; commit; end; commit prepared 'x'; prepare transaction 'x'`,
    ],
    [
      'read',
      `select a from t; table t; values (1); show all; explain select a from t; copy t to stdout;
      declare c cursor for table t; fetch c; listen c`,
    ],
    [
      'none',
      `begin; start transaction; rollback; abort; savepoint s; release s; rollback to s; lock t;
      set a = 1; reset a; discard all; prepare p as table t; deallocate p; close c; unlisten c`,
    ],
    [
      'unknown',
      `call p(); do ''; execute p; explain analyze delete from t;
      explain (analyze, buffers) delete from t; explain (buffers, analyze) delete from t`,
    ],
  ])('the effect %s', (effect, statements) => {
    for (const sql of split(statements))
      expect(findSqlMeaning('postgres', sql).effect, sql).toBe(effect);
  });

  test.each([
    ['begin', 'begin; start transaction'],
    ['commit', `commit; end; prepare transaction 'x'`],
    ['rollback', 'rollback; abort'],
    ['commit,begin', 'commit and chain; end and chain'],
    ['rollback,begin', 'rollback and chain; abort and chain'],
    [
      '',
      'savepoint s; release s; rollback to s; rollback work to savepoint s; drop table t; lock t',
    ],
  ])('the boundaries [%s]', (boundaries, statements) => {
    for (const sql of split(statements))
      expect(findSqlMeaning('postgres', sql).boundaries.join(','), sql).toBe(boundaries);
  });
});

test('MySQL errors that show an access to the host', () => {
  const names =
    'OPTION_PREVENTS_STATEMENT LOAD_INFILE_CAPABILITY_DISABLED CANT_OPEN_LIBRARY UNKNOWN_STORAGE_ENGINE';
  expect(MYSQL_HOST_ERRORS.map(([code]) => code)).toEqual(words(names).map((name) => MYSQL[name]));
});

test('the checks recognize deadlocks, conflicts and duplicates', () => {
  const deadlocks = [SQLSTATE.deadlock_detected, `${MYSQL.LOCK_DEADLOCK}`];
  expect(DEADLOCK_CODES).toEqual(deadlocks);
  expect(FIXES_BY_CODE.map(([codes]) => codes)).toEqual([
    deadlocks,
    [SQLSTATE.serialization_failure, `${MONGODB.WriteConflict}`],
    [SQLSTATE.unique_violation, `${MYSQL.DUP_ENTRY}`, `${MONGODB.DuplicateKey}`],
  ]);
});

test('the checks recognize a queue that is gone', () => {
  // A call to Kafka has the name of its error, and Redis's XREADGROUP replies NOGROUP.
  const kafka = Object.keys(KAFKA_ERROR).filter((name) =>
    [KAFKA.UNKNOWN_TOPIC_OR_PARTITION, KAFKA.UNKNOWN_TOPIC_ID].includes(KAFKA_ERROR[name]),
  );
  expect(MISSING_QUEUE_CODES).toEqual([
    'NOGROUP',
    `${AMQP.NOT_FOUND}`,
    ...kafka,
    `${MONGODB.ChangeStreamHistoryLost}`,
  ]);
});

test('the commands of Redis write as COMMAND said on the recorded server', () => {
  const known = new Set([...STORE_COMMANDS, ...Object.keys(redis.blockingCommands)]);
  const writes = new Map<string, boolean>();
  for (const [command, meaning] of readRecording(RECORDING)) {
    const name = command.split(' ')[0];
    if (known.has(name)) writes.set(name, writes.get(name) || JSON.parse(meaning).writes);
  }
  expect(writes.size).toBeGreaterThan(100);
  // The recording counts the flags `write` and `may_replicate`.
  for (const [name, isWrite] of writes)
    expect(redis.isWriteCommand(name) || MAY_REPLICATE.has(name), name).toBe(isWrite);
});

// Not product wording: the names of SQLite's codes.
test('SQLite (sqlite3.h)', () => {
  const primary = parseCodes(`
    OK ERROR INTERNAL PERM ABORT BUSY LOCKED NOMEM READONLY INTERRUPT 10 IOERR CORRUPT NOTFOUND FULL
    CANTOPEN PROTOCOL EMPTY SCHEMA TOOBIG CONSTRAINT 20 MISMATCH MISUSE NOLFS AUTH FORMAT RANGE NOTADB`);
  const subcodes = {
    ERROR: '1 MISSING_COLLSEQ RETRY SNAPSHOT',
    ABORT: '2 ROLLBACK',
    BUSY: '1 RECOVERY SNAPSHOT TIMEOUT',
    LOCKED: '1 SHAREDCACHE VTAB',
    READONLY: '1 RECOVERY CANTLOCK ROLLBACK DBMOVED CANTINIT DIRECTORY',
    IOERR: '1 READ SHORT_READ WRITE FSYNC DIR_FSYNC TRUNCATE FSTAT UNLOCK RDLOCK DELETE',
    CORRUPT: '1 VTAB SEQUENCE INDEX',
    CONSTRAINT:
      '1 CHECK COMMITHOOK FOREIGNKEY FUNCTION NOTNULL PRIMARYKEY TRIGGER UNIQUE VTAB ROWID PINNED DATATYPE',
  };
  const constants = Object.entries(sqlite).filter(([, value]) => typeof value === 'number');
  expectCodes(Object.fromEntries(constants), { ...primary, ROW: 100, DONE: 101 });
  const ioErrors = parseCodes(`${subcodes.IOERR} 23 DELETE_NOENT`);
  expectCodes(
    sqlite.IOERR,
    mapValues(ioErrors, (subcode) => primary.IOERR + subcode * 256),
  );
  for (const [name, code] of Object.entries(primary)) {
    expect(sqlite.nameCode(code)).toBe(`SQLITE_${name}`);
    for (const [suffix, subcode] of Object.entries(parseCodes(subcodes[name] ?? '0')))
      expect(sqlite.nameCode(code + subcode * 256)).toBe(`SQLITE_${name}_${suffix}`);
  }
});

test('HTTP/2 (the constants of node:http2)', () => {
  expect(ERROR_NAMES.map((name) => http2[name])).toEqual(range(0, http2.NGHTTP2_HTTP_1_1_REQUIRED));
  expectCodes(frames.ERROR, http2, {
    none: 'NGHTTP2_NO_ERROR',
    protocol: 'NGHTTP2_PROTOCOL_ERROR',
    internal: 'NGHTTP2_INTERNAL_ERROR',
    flowControl: 'NGHTTP2_FLOW_CONTROL_ERROR',
    streamClosed: 'NGHTTP2_STREAM_CLOSED',
    frameSize: 'NGHTTP2_FRAME_SIZE_ERROR',
    refused: 'NGHTTP2_REFUSED_STREAM',
    cancel: 'NGHTTP2_CANCEL',
    compression: 'NGHTTP2_COMPRESSION_ERROR',
    enhanceYourCalm: 'NGHTTP2_ENHANCE_YOUR_CALM',
  });
});
