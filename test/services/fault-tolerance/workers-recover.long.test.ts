import { expect, test } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import type { ScheduledFault } from '../../../src/scenario/spec/spec-schema.ts';
import { explain, program, resetAt, run, summarize, type Env } from './support.ts';

const NAME = 'workers-recover';
const RESET = resetAt('1s');
const POWER_LOSS = { at: '1s', kind: 'power-loss', target: 'cache', for: '500ms' } as const;

function runWorker(env: Env, fault: ScheduledFault) {
  const services = { cache: redis(), worker: program('worker', env) };
  return run({ services, faults: [fault], checks: { [NAME]: true } });
}

test.for<[string, Env, ScheduledFault, string]>([
  ['a blocking pop that resumes', {}, RESET, 'passed'],
  ['a subscription that is renewed', { SOURCE: 'subscribe' }, RESET, 'passed'],
  ['polling that resumes', { SOURCE: 'poll' }, RESET, 'passed'],
  ['a back-off of three minutes', { RETRY_MS: '180000' }, RESET, 'passed'],
  ['a worker that exits', { ON_ERROR: 'exit' }, RESET, `${NAME}: worker exited`],
  [
    'a worker that cannot start',
    { ON_ERROR: 'exit', SOURCE: 'poll' },
    { ...POWER_LOSS, kind: 'kill', at: '1ms' },
    `${NAME}: worker exited`,
  ],
  [
    'polling that ends',
    { SOURCE: 'poll', ON_ERROR: 'idle' },
    RESET,
    `${NAME}: worker is disconnected`,
  ],
  ['a pop on a dead connection', {}, POWER_LOSS, 'dead connection'],
  ['a subscription on a dead connection', { SOURCE: 'subscribe' }, POWER_LOSS, 'dead connection'],
  [
    'a script that also ends without faults',
    { SOURCE: 'finite', ON_ERROR: 'exit' },
    RESET,
    'same way',
  ],
  [
    'a consumer group that Redis lost',
    { SOURCE: 'stream', RETRY_MS: '10000' },
    { ...POWER_LOSS, kind: 'kill' },
    'skipped: kill on cache',
  ],
])('%s', async ([, env, fault, expected]) => {
  expect(summarize(await runWorker(env, fault), NAME)).toContain(expected);
});

test('says what became of the worker', async () => {
  expect(explain(await runWorker({ ON_ERROR: 'exit' }, RESET), NAME)).toMatch(
    /code 0 at 1.*connection lost/,
  );
  expect(explain(await runWorker({}, POWER_LOSS), NAME)).toMatch(/waited since .* BRPOP jobs 0/);
});
