import { expect, onTestFinished, test } from 'vitest';

import { postgres, redis } from '../../../src/api/services.ts';
import { setPhaseListener } from '../../../src/util/index.ts';
import type { Definition } from '../define/service-runs.ts';
import { createApi, explain, program, resetAt, run, summarize, type Env } from './support.ts';

const NAME = 'no-resource-leaks';

function repeat(request: string, env: Env = {}): Definition {
  const client: Definition['client'] = async ({ http, wait }) => {
    for (let round = 0; round < 6; round += 1) {
      await wait('400ms');
      await http.get('api', request);
    }
  };
  return { ...createApi(env), client, faults: [] };
}

function reconnect(env: Env, ...times: string[]): Definition {
  return { ...createApi(env, 'GET /count'), faults: times.map(resetAt) };
}

function runSql(STEPS: string): Definition {
  return {
    services: { db: postgres(), app: { ...program('transaction', { STEPS }), dependsOn: ['db'] } },
  };
}

test.for<[string, Definition, string, RegExp?]>([
  [
    'an interval for each request',
    repeat('/interval'),
    `${NAME}: api timers`,
    /requests.*setInterval|requests.*=> undefined/s,
  ],
  ['a timeout for each request', repeat('/timeout'), 'passed'],
  ['a descriptor for each request', repeat('/file'), `${NAME}: api files`, /api\.mjs/],
  ['replaced files that stay open', repeat('/replace'), `${NAME}: api files`, /deleted/],
  ['a new file for each request', repeat('/segment'), 'passed'],
  ['a pool that fills up', repeat('/pooled'), 'passed'],
  [
    'a pool that fills up during faults',
    { ...repeat('/pooled'), faults: [resetAt('100ms')] },
    'passed',
  ],
  ['one leftover heartbeat', reconnect({ HEARTBEAT: 'kept' }, '1s'), 'passed'],
  [
    'heartbeats that are cleared',
    reconnect({ HEARTBEAT: 'cleared' }, '1s', '1500ms', '2s'),
    'passed',
  ],
  [
    'intervals that pile up',
    { services: { cache: redis(), worker: program('worker', { LEAK: 'time' }) } },
    `${NAME}: worker timers`,
    /time/,
  ],
  ['an idle transaction', runSql('begin,select 2'), `${NAME}: app idle transaction`, /select 2/],
  ['a slow transaction', runSql('begin,sleep,commit'), 'passed'],
  [
    'a transaction that holds a leader lock',
    runSql('begin,select pg_advisory_xact_lock(1)'),
    'passed',
  ],
])('%s', async ([, definition, expected, text = /^/]) => {
  const result = await run(definition);
  expect(summarize(result, NAME)).toContain(expected);
  expect(explain(result, NAME)).toMatch(text);
});

test('a connection for each request is a leak, which the progress line names', async () => {
  const phases = [];
  setPhaseListener((phase) => phases.push(phase));
  onTestFinished(() => setPhaseListener(null));
  const result = await run(repeat('/connection'));
  expect(summarize(result, NAME)).toContain(`${NAME}: api connections`);
  expect(explain(result, NAME)).toMatch(/GET count/);
  expect(phases).toContain('checking whether api leaks connections');
});
