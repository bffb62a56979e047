// The tables that turn a status or an error into an outcome. Each expectation names its source.

import { AssertionError } from 'node:assert';
import { METHODS, STATUS_CODES } from 'node:http';
import { constants } from 'node:os';
import { getSystemErrorMap } from 'node:util';

import { describe, expect, test } from 'vitest';

import { exitFor } from '../../src/cli/io/exit-codes.ts';
import { exitForError } from '../../src/cli/io/exit-for-error.ts';
import { captureOutput } from '../../src/cli/io/output.ts';
import { parseHttpStatus, parseStatusWord } from '../../src/history/fields/status.ts';
import { isConnectionError } from '../../src/scenario/checks/exceptions.ts';
import { listFailingRoutes } from '../../src/scenario/run/route-counts.ts';
import { isRead, isWrite, NOT_FOUND } from '../../src/services/activity/request-kinds.ts';
import { parseReply } from '../../src/services/adapters/maelstrom/maelstrom-client.ts';
import {
  GRPC_SERVER_ERRORS,
  NOT_READY,
} from '../../src/services/fault-tolerance/fault-free-check.ts';
import {
  hasServerFailed,
  isProgrammingError,
  isSystemError,
} from '../../src/services/lifecycle/outage.ts';
import { LINUX_SIGNALS } from '../../src/services/runtime/process/signals.ts';
import { RETRYABLE_METHODS } from '../../src/services/servers/gateway/settings.ts';
import { STATUS } from '../../src/services/servers/grpc/grpc-server.ts';
import { findIdempotencyKey } from '../../src/services/servers/http/side-effects.ts';
import { findMethodMeaning } from '../../src/services/wire/calls/grpc-meaning.ts';
import { SAFE_METHODS } from '../../src/services/wire/calls/http.ts';
import { getGrpcStatusName } from '../../src/services/wire/exchanges/grpc-status.ts';
import { range, toConstantName, words } from './names.ts';

/** Whether a route that only ever got this outcome is excused in a single run. */
function isTransient(label: string): boolean {
  const route = { service: 'api', route: 'GET /', succeeded: 0, failedRuns: 1 };
  return listFailingRoutes([{ ...route, statuses: { [label]: 1 } }], 2).length === 0;
}

describe('Maelstrom (resources/errors.edn)', () => {
  const DEFINITE = {
    nodeNotFound: 1,
    notSupported: 10,
    temporarilyUnavailable: 11,
    malformedRequest: 12,
    abort: 14,
    keyDoesNotExist: 20,
    keyAlreadyExists: 21,
    preconditionFailed: 22,
    txnConflict: 30,
  };
  const listCodes = (f: string, type: string): number[] =>
    range(0, 1100).filter(
      (code) =>
        parseReply({ markUntested() {} }, 'lin-kv', f, { type: 'error', code }).type === type,
    );

  test('only a definite error means that a write had no effect', () => {
    expect(listCodes('write', 'refused')).toEqual(Object.values(DEFINITE));
    expect(listCodes('write', 'info')).toEqual(expect.arrayContaining([0, 13, 1000]));
  });

  test('lin-kv reports a missing key and a failed comparison as errors', () => {
    expect(listCodes('read', 'ok')).toEqual([DEFINITE.keyDoesNotExist]);
    expect(listCodes('cas', 'fail')).toEqual([
      DEFINITE.keyDoesNotExist,
      DEFINITE.preconditionFailed,
    ]);
  });

  test('a request that a node cannot handle is untested', () => {
    const codes = range(0, 100).filter((code) => {
      let isUntested = false;
      parseReply({ markUntested: () => (isUntested = true) }, 'lin-kv', 'write', {
        type: 'error',
        code,
      });
      return isUntested;
    });
    expect(codes).toEqual([DEFINITE.notSupported, DEFINITE.malformedRequest]);
  });
});

test.each([
  ['ok', 'ok success succeeded successful committed true yes'],
  // Not product wording: the words of a history.
  ['fail', 'fail failed failure aborted rejected false no'],
  ['info', 'info unknown timeout timed-out error pending indeterminate'],
])("a history's status is Jepsen's :%s for %s", (status, names) => {
  // An operation is `fail` only if it certainly had no effect (jepsen.client, `invoke!`).
  for (const name of words(names)) expect(parseStatusWord(name), name).toBe(status);
});

describe('HTTP (RFC 9110, with the names of node:http)', () => {
  const codes = (...names: string[]): number[] =>
    names.map((name) => Number(Object.entries(STATUS_CODES).find(([, one]) => one === name)![0]));
  const SERVER_ERRORS = range(500, 599);
  const TEMPORARY = [...codes('Request Timeout', 'Too Many Requests'), ...SERVER_ERRORS];
  /** Section 9.2.1. */
  const SAFE = words('GET HEAD OPTIONS TRACE');

  test('a status in a history leaves the outcome open unless it says what happened', () => {
    const select = (outcome?: string): number[] =>
      range(100, 599).filter((code) => parseHttpStatus(code) === outcome);
    // nginx logs 499 if the client has gone.
    const open = [...codes('Accepted', 'Request Timeout'), 499, ...SERVER_ERRORS];
    expect(select('info')).toEqual(open);
    expect(select('not-found')).toEqual(codes('Not Found', 'Gone'));
    expect(select('ok')).toEqual(range(200, 299).filter((code) => !open.includes(code)));
    expect(select(undefined)).toEqual([...range(100, 199), ...range(300, 399)]);
  });

  test('a timeout, a rate limit and a server error are temporary', () => {
    const call = (status: number) => ({ received: {}, protocol: 'http', http: { status } });
    expect(range(100, 599).filter((code) => hasServerFailed(call(code)))).toEqual(TEMPORARY);
    expect(range(400, 599).filter((code) => isTransient(String(code)))).toEqual(TEMPORARY);
  });

  test('statuses of a missing resource, and of a service that is not ready', () => {
    expect(NOT_FOUND).toEqual(codes('Not Found', 'Gone'));
    expect(NOT_READY.filter((code) => code >= 100)).toEqual(
      codes('Bad Gateway', 'Service Unavailable'),
    );
  });

  test('safe methods', () => {
    expect(SAFE_METHODS).toEqual(SAFE);
    expect(RETRYABLE_METHODS).toEqual(SAFE.filter((method) => method !== 'TRACE'));
    expect(METHODS.filter((method) => isRead({ method }))).toEqual(['GET', 'HEAD']);
  });

  test('methods that write, and those that may be repeated (section 9.2.2, RFC 5789)', () => {
    const request = (method: string) => ({ method, path: '/', headers: {}, request: null });
    expect(METHODS.filter((method) => isWrite(request(method)))).toEqual(
      words('DELETE PATCH POST PUT'),
    );
    expect(
      METHODS.filter((method) => findIdempotencyKey(request(method), undefined) !== null),
    ).toEqual(words('DELETE PUT'));
  });
});

describe('gRPC (`status` of @grpc/grpc-js 1.14)', () => {
  const CODES = {
    OK: 0,
    CANCELLED: 1,
    UNKNOWN: 2,
    INVALID_ARGUMENT: 3,
    DEADLINE_EXCEEDED: 4,
    NOT_FOUND: 5,
    ALREADY_EXISTS: 6,
    PERMISSION_DENIED: 7,
    RESOURCE_EXHAUSTED: 8,
    FAILED_PRECONDITION: 9,
    ABORTED: 10,
    OUT_OF_RANGE: 11,
    UNIMPLEMENTED: 12,
    INTERNAL: 13,
    UNAVAILABLE: 14,
    DATA_LOSS: 15,
    UNAUTHENTICATED: 16,
  };

  test('names and numbers', () => {
    expect(Object.values(CODES).map(getGrpcStatusName)).toEqual(Object.keys(CODES));
    for (const [name, code] of Object.entries(STATUS))
      expect(code, name).toBe(CODES[toConstantName(name)]);
  });

  test('server errors are those that google.rpc.Code maps to 500, 501 and 503', () => {
    const names = words('UNKNOWN UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS');
    expect(GRPC_SERVER_ERRORS).toEqual(names.map((name) => CODES[name]));
    expect(NOT_READY.filter((code) => code < 100)).toEqual([CODES.UNAVAILABLE]);
  });

  test('a fault can cause the statuses that the library itself creates for a broken call', () => {
    expect(Object.keys(CODES).filter((name) => isTransient(`gRPC ${name}`))).toEqual(
      words('CANCELLED UNKNOWN DEADLINE_EXCEEDED RESOURCE_EXHAUSTED INTERNAL UNAVAILABLE'),
    );
  });

  test.each([
    ['read', 'KV/Range Watch/Watch Lease/LeaseTimeToLive Lease/LeaseLeases Cluster/MemberList'],
    ['write', 'KV/Put KV/DeleteRange KV/Txn KV/Compact Lease/LeaseGrant Lease/LeaseRevoke'],
    ['none', 'Lease/LeaseKeepAlive Maintenance/Status Auth/Authenticate'],
  ])("the methods in etcd's rpc.proto with the effect %s", (effect, methods) => {
    for (const method of words(methods))
      expect(findMethodMeaning(`etcdserverpb.${method}`).effect, method).toBe(effect);
  });
});

describe('errors of Node.js', () => {
  const ERRNO = [...new Set([...getSystemErrorMap().values()].map(([name]) => name))].sort();

  test("a program's own state causes the errors about names, descriptors and ports (POSIX)", () => {
    expect(ERRNO.filter((code) => !isSystemError({ syscall: 'open', code }))).toEqual(
      words('EACCES EADDRINUSE EBADF EEXIST EISDIR ENOENT ENOTDIR ENOTEMPTY'),
    );
  });

  test('connection errors (libuv)', () => {
    expect(ERRNO.filter((code) => isConnectionError({ code }))).toEqual(
      words(
        'EAI_AGAIN ECONNABORTED ECONNREFUSED ECONNRESET EHOSTDOWN EHOSTUNREACH ENETDOWN ENETUNREACH EPIPE ETIMEDOUT',
      ),
    );
  });

  test('the errors that the engine and node:assert throw are mistakes, unlike a failed fetch', () => {
    const mistakes = [TypeError, ReferenceError, RangeError, SyntaxError].map((Type) => new Type());
    expect(
      [...mistakes, new AssertionError({ message: '' })].map(isProgrammingError),
    ).not.toContain(false);
    const outages = [new Error(), new TypeError('fetch failed'), new TypeError('terminated')];
    expect(outages.map(isProgrammingError)).not.toContain(true);
  });

  test.runIf(process.platform === 'linux')('signal numbers', () => {
    expect(constants.signals).toMatchObject(LINUX_SIGNALS);
  });
});

describe('exit codes (docs/reference/output.md; 64 and 70 are from sysexits.h)', () => {
  test('a failure outweighs an inconclusive run', () => {
    const runs = [['passed'], ['inconclusive', 'failed'], ['passed', 'inconclusive']];
    expect(runs.map(exitFor)).toEqual([0, 1, 2]);
  });

  test.each([
    [2, 'EndlessEventError UnsupportedFeatureError WorkerKilledError'],
    [3, 'AmbientAccessError'],
    [64, 'ScenarioError HistoryError CheckError CampaignError TextError ModuleError'],
    [64, 'NotInstalledError SetupError PositionError'],
    [70, 'TypeError'],
  ])('%i is for %s', async (code, names) => {
    for (const name of words(names)) {
      const error = Object.assign(new Error(), { name });
      expect((await captureOutput(() => exitForError(error))).code, name).toBe(code);
    }
  });
});
