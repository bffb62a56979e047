import { expect, test } from 'vitest';

import type { ScheduledFault } from '../../../src/scenario/spec/spec-schema.ts';
import type { Definition } from '../define/service-runs.ts';
import { createApi, run, summarize, type Env } from './support.ts';

const NAME = 'graceful-shutdown';
const EXIT = { SHUTDOWN: 'exit' };
const DRAIN = { SHUTDOWN: 'drain' };

/** Sends the request twice, and SIGTERM while the second one is in progress. */
function deploy(
  env: Env,
  request: string,
  change: Partial<ScheduledFault> = {},
  ...others: ScheduledFault[]
): Definition {
  const when = { request, nth: 2 };
  const stop = { when, after: '50ms', kind: 'stop', target: 'api', for: '1s', ...change } as const;
  return { ...createApi(env, request, request), faults: [stop, ...others], duration: '8s' };
}

test.for<[string, Definition, string]>([
  ['a server that drains', deploy(DRAIN, 'POST /slow'), 'passed'],
  ['a handler that exits at once', deploy(EXIT, 'POST /slow'), `${NAME}: request dropped`],
  ['a body that is cut off', deploy(EXIT, 'GET /download'), `${NAME}: request dropped`],
  ['no handler', deploy({}, 'POST /slow'), `${NAME}: no SIGTERM handler`],
  [
    'a database that is closed first',
    deploy({ SHUTDOWN: 'redis first', STUCK: 'api' }, 'POST /slow'),
    `${NAME}: request failed`,
  ],
  [
    'a request that hangs until SIGKILL',
    deploy({ SHUTDOWN: 'redis first', STUCK: 'api', FAILURE: 'hang' }, 'POST /slow', {
      grace: '3s',
    }),
    `${NAME}: request never finished`,
  ],
  ['a grace period that is too short', deploy(DRAIN, 'POST /slow', { for: '10ms' }), 'passed'],
  ['a long poll', deploy(EXIT, 'GET /poll'), 'is a long poll'],
  [
    'a request that the process has not read',
    deploy(DRAIN, 'POST /slow', { after: undefined }),
    'skipped: no request',
  ],
  [
    'another fault at the same time',
    deploy(
      EXIT,
      'POST /slow',
      {},
      { when: { request: 'POST /slow', nth: 2 }, kind: 'pause', target: 'cache', for: '1s' },
    ),
    'skipped: another fault',
  ],
  [
    'a second SIGTERM',
    deploy(
      DRAIN,
      'POST /slow',
      {},
      {
        when: { request: 'POST /slow', nth: 2 },
        after: '80ms',
        kind: 'stop',
        target: 'api',
        for: '1s',
        mayMiss: true,
      },
    ),
    'skipped: another fault',
  ],
  ['a kill', deploy({}, 'POST /slow', { kind: 'kill' }), 'skipped: no service'],
])('%s', async ([, definition, expected]) => {
  expect(summarize(await run(definition), NAME)).toContain(expected);
});

test('ranks after a failure that is detected later', async () => {
  const invariants = { never: { atEnd: () => false, after: '0s', within: '0s' } };
  const result = await run({ ...deploy({}, 'POST /slow'), invariants });
  expect(summarize(result, NAME)).toMatch(/^never, graceful-shutdown/);
});
