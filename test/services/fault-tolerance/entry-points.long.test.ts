import { expect, test } from 'vitest';

import { http, redis } from '../../../src/api/services.ts';
import { runScenarioAsync } from '../../../src/scenario/runner/run.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { define } from '../lifecycle/support.ts';
import { sendAll } from '../define/service-runs.ts';
import { createApi, explain, program, resetAt, summarize, type Env } from './support.ts';

const NAME = 'no-resource-leaks';

async function runSimTest(env: Env): Promise<void> {
  const tests: (() => Promise<void>)[] = [];
  const simTest = createSimTest(
    (_, body) => tests.push(body),
    ({ error, explained }) => (typeof explained === 'string' ? explained : error.message),
    {},
  );
  const payments = http({ 'POST /charges': { status: 201 } });
  const options = {
    services: { cache: redis(), api: program('api', env), payments },
    client: sendAll('POST /charge', 'GET /count'),
    faults: [resetAt('1s')],
    checks: true,
    seeds: ['1'],
    freshSeeds: 0,
    shrink: false,
  };
  simTest('checks', options, async (sim) => {
    await sim.run('2s');
    expect(payments.done('POST /charges')).toHaveLength(1);
  });
  await tests[0]!();
}

test('the body of a simTest does not see the replayed requests', async () => {
  await runSimTest({});
});

test('a check fails a simTest, whose run can be repeated for the report', async () => {
  await expect(runSimTest({ STUCK: 'api' })).rejects.toThrow('GET /count with 500');
});

test('a full trace adds the source line, and changes neither the hash nor the signature', async () => {
  const faults = ['1s', '1500ms', '2s'].map(resetAt);
  const subject = await define({
    ...createApi({ HEARTBEAT: 'kept' }, 'GET /count'),
    faults,
    checks: true,
    duration: '3s',
  });
  const run = async (trace: 'off' | 'full') =>
    (await runScenarioAsync(compileDocument(subject), { seed: '1', trace }, () => true))!;
  const [plain, full] = [await run('off'), await run('full')];
  expect([full.hash, summarize(full, NAME)]).toEqual([plain.hash, `${NAME}: api timers`]);
  expect(explain(full, NAME)).toMatch(/programs\/api\.mjs:\d+/);
});

test('rejects a rule with the name of a check', async () => {
  const definition = { ...createApi({}), checks: true, always: { [NAME]: () => true } };
  await expect(define(definition)).rejects.toThrow('built-in check');
});
