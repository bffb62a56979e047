// Each correct service looks like a bug at first, and has a variant with that bug.
import { describe, expect, test } from 'vitest';

import { http, redis } from '../../../src/api/services.ts';
import { getOutcome } from '../../../src/scenario/run/run-result.ts';
import { listFailures } from '../../../src/search/campaign/signature.ts';
import { sendAll, type Definition } from '../define/service-runs.ts';
import { program, resetAt, run, type Env } from './support.ts';

const KILL = { at: '1s', kind: 'kill', target: 'api', for: '500ms' } as const;

/** Returns the run's failure signatures, or else its outcome. */
async function decide(definition: Definition): Promise<string> {
  const result = await run(definition);
  const failures = listFailures(result).map(({ signature }) => signature);
  return failures.join(', ') || getOutcome(result.properties);
}

test.for([
  ['GET /a', '25000', 'passed'],
  ['POST /a', '12000', 'passed'],
  ['GET /updates/poll', 'never', 'no-hung-requests'],
  ['POST /a', 'never', 'no-hung-requests'],
] as const)('%s with a response after %s ms: %s', async ([request, RESPONSE_MS, expected]) => {
  const services = { api: program('slow', { RESPONSE_MS }) };
  // The second request is outstanding when the liveness bound ends.
  const client: Definition['client'] = async (context) => {
    for (;;) await sendAll(request)(context);
  };
  expect(await decide({ services, client })).toContain(expected);
});

describe.for([
  ['40000', 'passed'],
  ['never', 'service-recovers'],
] as const)('a port that opens %s ms after a restart', ([START_MS, expected]) => {
  const api = program('slow', { START_MS });
  const options = { client: sendAll('GET /a'), faults: [KILL] };

  test.for(['no', 'always'] as const)(`with the policy %s: ${expected}`, async (restart) => {
    expect(await decide({ ...options, services: { api: { ...api, restart } } })).toContain(
      expected,
    );
  });
});

test.for<[string, Env, string]>([
  ['starts on demand and stops when idle', {}, 'passed'],
  ['starts on demand and never stops', { IDLE_MS: 'Infinity' }, 'passed'],
  ['no request starts again', { IDLE_MS: 'Infinity', BUG: 'yes' }, 'workers-recover: api'],
])('a poller that %s', async ([, env, expected]) => {
  const services = { api: program('poller', env), rates: http({ '*': { status: 200 } }) };
  const faults = [{ ...KILL, at: '20s' }];
  const definition = { services, client: sendAll('GET /price'), faults, duration: '25s' };
  expect(await decide(definition)).toContain(expected);
});

test.for([
  ['6', 'passed'],
  ['Infinity', 'no-resource-leaks: api connections'],
] as const)('a pool that grows with faults up to %s: %s', async ([MAX_SIZE, expected]) => {
  const services = { cache: redis(), spare: redis(), api: program('pool', { MAX_SIZE }) };
  const faults = ['1200ms', '1600ms', '2s', '2400ms'].map(resetAt);
  expect(await decide({ services, faults })).toContain(expected);
});
