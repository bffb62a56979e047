// Each rule of the lock recipes, as a dialogue with a scripted session.
import { describe, expect, it } from 'vitest';

import { LockRecipe } from '../../../../src/protocols/locks/zookeeper/client/lock-recipe.ts';
import { Reentrant } from '../../../../src/protocols/locks/zookeeper/client/reentrant.ts';
import { Semaphore } from '../../../../src/protocols/locks/zookeeper/client/semaphore.ts';
import { zookeeper } from '../../../../src/protocols/locks/zookeeper/index.ts';

const SESSION = 7;
const TIMEOUT_US = 1_000_000;

/**
 * Performs the steps of a dialogue, and returns what the client did after each. A step is an action
 * or the response to the oldest request. A znode is written as its sequence number: the client's
 * latest one is 5, and `r` marks a reader.
 */
function converse(steps: readonly string[], keys = {}): string[] {
  const did: string[] = [];
  const waiting: Generator[] = [];
  const [timers, watches] = [new Set<string>(), []];
  let [nowUs, own, held] = [0, '', null];
  const spawn = (task: Generator, response?: object): void => {
    if (task.next(response).done !== true) waiting.push(task);
  };
  const env = {
    name: 'c1',
    incarnation: 1,
    spawn,
    mark: () => undefined,
    random: () => ({ below: () => 0 }),
    monotonicUs: () => nowUs,
    *sleep() {},
    setTimer: (name) => timers.add(name),
    cancelTimer: (name) => timers.delete(name),
  };
  const number = (path = ''): string => / ?0{9}(\d)$/.exec(path)?.[1].padStart(2) ?? '';
  const session = {
    id: SESSION,
    *write({ op, path, sequential, ephemeral }) {
      if (ephemeral) own = sequential ? `${path}0000000005` : path;
      did.push(ephemeral === false ? 'parent' : op + number(path));
      return yield;
    },
    *read(type, path, onEvent) {
      if (onEvent) watches.push(onEvent);
      did.push(type === 'GetChildren' ? 'list' : (onEvent ? 'watch' : 'get') + number(path));
      return yield;
    },
  };
  const states = { listeners: [], losesLock: (state) => state !== 'connected' };
  const config = { ...zookeeper.parseConfig(keys, 4), acquireTimeoutUs: TIMEOUT_US };
  const deps = { env, config, session, states, monitor: null };
  const mutex = {
    acquire: (_key, then) => then({ session: session.id }),
    release: () => did.push('unlock'),
  };
  const recipe = keys.lock === 'semaphore' ? new Semaphore(deps, mutex) : new LockRecipe(deps);
  const then = (lock): void => {
    did.push(lock === null ? 'failed' : 'granted');
    held = lock;
  };
  const become = (state: string): void => states.listeners.forEach((listener) => listener(state));
  const toName = (word: string): string =>
    word === '5'
      ? own.split('/').at(-1)
      : `other-${word[1] === 'r' ? 'read' : 'writ'}-000000000${word[0]}`;
  const respond = (status: string, value = null, ephemeralOwner = SESSION): void =>
    spawn(waiting.shift()!, {
      status,
      value,
      stat: status === 'ok' ? { czxid: 9, ephemeralOwner } : null,
    });
  const actions = {
    acquire: () => recipe.acquire('x', then),
    share: () => recipe.acquireShared('x', then),
    downgrade: () => recipe.downgrade(held, then),
    release: () => recipe.release(held, () => did.push('released')),
    ask: () => did.push(recipe.isHeld(held) ? 'held' : 'not held'),
    event: () => watches.pop()(),
    suspend: () => become('suspended'),
    renew: () => (session.id += 1),
    expire: () => [actions.renew(), become('lost')],
    timeout: () => [(nowUs += TIMEOUT_US), timers.forEach((name) => recipe.onTimer(name))],
    ok: () => respond('ok', own),
    foreign: () => respond('ok', null, SESSION - 1),
    children: (...words) => respond('ok', words.map(toName)),
  };
  return steps.map((step) => {
    const [name, ...words] = step.split(' ');
    if (name in actions) actions[name](...words);
    else respond(name);
    return `${step} > ${did.splice(0).join(', ')}`.trim();
  });
}

const check = (_: string, lines: readonly string[], keys = {}): void => {
  expect(
    converse(
      lines.map((line) => line.split(' >')[0]),
      keys,
    ),
  ).toEqual(lines);
};

const QUEUED = ['acquire > create', 'ok > list'];
const HOLDING = [...QUEUED, 'children 6 5 > granted'];
const WAITING = [...QUEUED, 'children 6 4 5 3 > watch 4', 'ok >'];
const LOST_CREATE = ['acquire > create', 'ConnectionLoss > sync', 'ok > list'];
const READ_WRITE = { lock: 'read-write' };

it.each([
  [
    'holds until it releases',
    [
      ...HOLDING,
      'timeout >',
      'ask > held',
      'release > delete 5',
      'ask > not held',
      'ok > released',
    ],
  ],
  [
    'lists again after an event',
    [
      ...WAITING,
      'event > list',
      'children 3 5 > watch 3',
      'ok >',
      'event > list',
      'children 5 > granted',
    ],
  ],
  [
    'lists again if its predecessor is gone',
    [...QUEUED, 'children 4 5 > watch 4', 'NoNode > list'],
  ],
  [
    'lists again after a lost response',
    [...QUEUED, 'ConnectionLoss > list', 'children 4 5 > watch 4', 'ConnectionLoss > list'],
  ],
  ['fails if its znode is gone', [...QUEUED, 'children 6 > failed'], { retryWhenGone: false }],
  [
    'queues again if its znode is gone',
    [...QUEUED, 'children 6 > create'],
    { retryWhenGone: true },
  ],
  [
    'stops waiting when its session expires',
    [...WAITING, 'suspend >', 'expire > failed', 'event >'],
    { retryWhenGone: false },
  ],
  [
    'takes no lock for an earlier session',
    [...WAITING, 'renew >', 'event > failed'],
    { retryWhenGone: false },
  ],
  ['stops holding when it is disconnected', [...HOLDING, 'suspend >', 'ask > not held']],
  ['deletes nothing in a later session', [...HOLDING, 'expire >', 'release > released']],
  [
    'repeats a lost delete',
    [...HOLDING, 'release > delete 5', 'ConnectionLoss > delete 5', 'NoNode > released'],
  ],
  ['leaves at its deadline', [...WAITING, 'timeout > delete 5', 'event >', 'ok > failed']],
  [
    'ignores a list that arrives after its deadline',
    [...WAITING, 'event > list', 'timeout > delete 5', 'children 5 >', 'ok > failed'],
  ],
  [
    'leaves if the create outlasts its deadline',
    ['acquire > create', 'timeout >', 'ok > delete 5', 'ok > failed'],
  ],
  [
    'finds the znode of a lost create',
    [...LOST_CREATE, 'children 4 5 > get 5', 'ok > list', 'children 5 > granted'],
  ],
  ['creates again if a lost create had no effect', [...LOST_CREATE, 'children 4 > create']],
  [
    'does not adopt the znode of another session',
    [...LOST_CREATE, 'children 5 > get 5', 'foreign > create'],
  ],
  [
    'searches until it knows',
    [
      ...LOST_CREATE,
      'ConnectionLoss > sync',
      'ConnectionLoss > sync',
      'ok > list',
      'children 5 > get 5',
      'ConnectionLoss > sync',
    ],
  ],
  ['shares only a read-write lock', ['share > create', 'ok > list', 'children 4r 5 > watch 4']],
  [
    'reads beside readers, but not behind a writer',
    [
      'share > create',
      'ok > list',
      'children 2 3r 5 > watch 2',
      'NoNode > list',
      'children 3r 5 6 > granted',
    ],
    READ_WRITE,
  ],
  ['writes only behind no reader', [...QUEUED, 'children 4r 5 > watch 4'], READ_WRITE],
  [
    'downgrades before it releases',
    [...HOLDING, 'downgrade > create 5', 'ok > list', 'children 5 6 > delete 5', 'ok > granted'],
    READ_WRITE,
  ],
  [
    'does not downgrade a lock that it lost',
    [
      ...HOLDING,
      'downgrade > create 5',
      'suspend >',
      'ok > list',
      'children 5 > delete 5',
      'ok > delete 5',
      'ok > failed',
    ],
    READ_WRITE,
  ],
  [
    'does not downgrade in a later session',
    [...HOLDING, 'expire >', 'downgrade > failed'],
    READ_WRITE,
  ],
])('a lock client %s', check);

const SEMAPHORE = { lock: 'semaphore', permits: 2, retryWhenGone: false };

it.each([
  ['takes a free permit', [...QUEUED, 'children 4 5 > unlock, granted'], SEMAPHORE],
  [
    'keeps the mutex while it waits',
    [
      ...QUEUED,
      'children 3 4 5 >',
      'event > list',
      'ConnectionLoss > list',
      'children 4 5 > unlock, granted',
      'event >',
    ],
    SEMAPHORE,
  ],
  ['fails if its lease is gone', [...QUEUED, 'children 4 > unlock, failed'], SEMAPHORE],
  [
    'takes no permit for an earlier session',
    [...QUEUED, 'children 3 4 5 >', 'renew >', 'event > unlock, failed'],
    SEMAPHORE,
  ],
  [
    'takes the mutex again in a new session',
    ['acquire > create', 'renew >', 'SessionExpired > unlock, create'],
    SEMAPHORE,
  ],
  [
    'leaves at its deadline',
    [...QUEUED, 'children 3 4 5 >', 'timeout > delete 5', 'ok > unlock, failed'],
    SEMAPHORE,
  ],
])('a semaphore client %s', check);

describe('a reentrant lock', () => {
  it.each([
    [true, ['lock', 'lock'], [0, 1]],
    [false, ['lock', null], [1, 2]],
  ])('that is still held (%s) grants %j, and is released after %j', (isHeld, grants, releases) => {
    const counts = { acquired: 0, released: 0 };
    const lock = { key: 'x', name: 'lock' };
    const reentrant = new Reentrant({
      acquire: (_key, then) => [(counts.acquired += 1), then(lock)],
      release: () => (counts.released += 1),
      isHeld: () => isHeld,
    });
    const granted: unknown[] = [];
    const acquire = () => reentrant.acquire('x', (one) => granted.push(one?.name ?? null));
    const release = () => (reentrant.release(lock, () => undefined), counts.released);
    acquire();
    acquire();
    expect([granted, counts.acquired]).toEqual([grants, 1]);
    expect([release(), release()]).toEqual(releases);
    acquire();
    expect(counts.acquired).toBe(2);
  });
});
