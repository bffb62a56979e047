// Tests which messages a client's session accepts from its server, and in which order.
import { expect, it } from 'vitest';

import { ZkSession } from '../../../../src/protocols/locks/zookeeper/client/session.ts';

/** Returns a session that is connected to server 0, and has a watch on /a after message 1. */
function connect() {
  const calls: { to: number; request: Record<string, unknown>; task: Generator }[] = [];
  const sleeping: Generator[] = [];
  const spawn = (task: Generator, result?: object): void => {
    const { done, value } = task.next(result);
    if (value === 'sleep') sleeping.push(task);
    else if (done !== true) calls.push({ ...value, task });
  };
  const env = {
    incarnation: 1,
    spawn,
    random: () => ({ below: () => 0 }),
    monotonicUs: () => 0,
    mark: () => undefined,
    setTimer: () => undefined,
    *sleep() {
      yield 'sleep';
    },
    *call(to, request) {
      return yield { to, request };
    },
  };
  const session = new ZkSession(env, [0, 1], 4_000_000, null);
  const seen: string[] = [];
  const respond = (type: string, message: object | null): void => {
    const index = calls.findIndex(({ request }) => request['type'] === type);
    const result = { ok: message !== null, message: { status: 'ok', zxid: 0, ...message } };
    spawn(calls.splice(index, 1)[0]!.task, result);
  };
  function* read(onEvent = null) {
    seen.push((yield* session.read('GetData', '/a', onEvent)).status);
  }
  session.start();
  respond('Connect', { value: 7 });
  spawn(read(() => seen.push('event')));
  respond('GetData', { number: 1, zxid: 5 });
  seen.length = 0;
  return {
    session,
    calls,
    seen,
    respond,
    read: () => spawn(read()),
    wake: () => sleeping.splice(0).forEach((task) => spawn(task)),
    notify: (fields = {}, from = 0) =>
      session.onEvent(from, {
        connection: 1,
        number: 2,
        path: '/a',
        event: 'NodeDeleted',
        ...fields,
      }),
  };
}

it.each([
  [{}, 0, ['event']],
  [{}, 1, []],
  [{ connection: 0 }, 0, []],
  [{ number: 1 }, 0, []],
  [{ number: 3 }, 0, []],
])('the event %j from server %i gives %j', (fields, from, expected) => {
  const { notify, seen } = connect();
  notify(fields, from);
  expect(seen).toEqual(expected);
});

it('a response waits for the event that the server sent before it', () => {
  const { read, respond, notify, wake, seen } = connect();
  read();
  respond('GetData', { number: 3 });
  wake();
  notify();
  wake();
  expect(seen).toEqual(['event', 'ok']);
});

it.each([[null], [{ status: 'refused' }]])(
  'after the response %j, it resumes on the next server',
  (response) => {
    const { session, read, respond, calls, seen } = connect();
    read();
    read();
    respond('GetData', response);
    respond('GetData', { number: 2 });
    expect([session.state, seen]).toEqual(['disconnected', ['ConnectionLoss', 'ConnectionLoss']]);
    expect(calls).toMatchObject([{ to: 1, request: { type: 'Connect', session: 7, lastZxid: 5 } }]);
  },
);

it.each([
  [true, 'ok'],
  [false, 'ConnectionLoss'],
])(
  'a response after a reconnection, with its watches restored (%s), is %s',
  (isRestored, status) => {
    const { session, read, respond, calls, seen } = connect();
    session.onClosed(0, { connection: 1 });
    respond('Connect', { value: 7 });
    expect(calls).toMatchObject([
      { request: { type: 'SetWatches', relativeZxid: 5, data: ['/a'] } },
    ]);
    if (isRestored) respond('SetWatches', { number: 1 });
    read();
    respond('GetData', { number: isRestored ? 2 : 1 });
    expect(seen).toEqual([status]);
  },
);

it('an expired session loses its id and its watches', () => {
  const { session, respond, wake, calls } = connect();
  session.onClosed(0, { connection: 1 });
  respond('Connect', { status: 'SessionExpired' });
  expect(session).toMatchObject({ state: 'expired', id: 0 });
  wake();
  respond('Connect', { value: 8 });
  expect([session.id, session.watches.lists().data, calls]).toEqual([8, [], []]);
});
