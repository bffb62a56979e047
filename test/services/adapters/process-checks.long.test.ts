import { readFileSync } from 'node:fs';

import { expect, it } from 'vitest';

import { http as mock } from '../../../src/api/services.ts';
import { CONTRACT_LIMITS } from '../../../src/scenario/model/contract-limits.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import type { SimWorld } from '../../../src/services/testing/sim-world.ts';
import { matchMessage } from '../../message.ts';
import {
  findProgram,
  listPassed,
  listViolated,
  runOperations,
  writeAdapter,
  type Options,
} from './operations.ts';

const workload = { mix: { write: 1, read: 1 } };
const EMBEDDED = { contract: 'store', entry: findProgram('memory-store.mjs') } as const;
const CLIENT = { contract: 'store', entry: findProgram('api-client.mjs') } as const;
const API = { api: { entry: findProgram('slow-api.mjs'), ready: { http: '/health' } } };

it('runs setup, invariants and request triggers beside the clients of a contract', async () => {
  const result = await runOperations(CLIENT, {
    workload,
    services: API,
    faults: [{ when: { request: 'POST /write' }, kind: 'pause', target: 'api', for: '50ms' }],
    setup: async ({ http }) => {
      await http.post('api', '/write', { key: 'prepared', value: 7 });
      return { value: '7' };
    },
    invariants: {
      // A chain of requests without a pause must not violate traffic-bounded.
      kept: async ({ http, data }) => {
        for (let count = 0; count < 120; count += 1) await http.post('api', '/audit', {});
        return (await http.post('api', '/read', { key: 'prepared' })).body.result === data.value;
      },
      answered: ({ responses }) => responses('POST /write').some(({ ok }) => ok),
      wrong: async ({ http }) => (await http.post('api', '/audit', {})).body.result.prepared === 8,
    },
  });
  expect(listViolated(result)).toEqual(['wrong']);
  expect(listPassed(result)).toEqual(
    expect.arrayContaining(['kept', 'answered', 'linearizable', 'service-recovers']),
  );
  expect(result.faults[0]!.effect).toBeGreaterThan(0);
});

it("applies rules to an adapter's own processes", async () => {
  const result = await runOperations(EMBEDDED, {
    workload,
    always: {
      three: (sim) => sim.nodes('n').length === 3,
      early: (sim) => sim.nowUs < 500_000,
    },
    eventually: { late: (sim) => sim.nowUs > 2_000_000, never: () => false },
  });
  expect(listViolated(result)).toEqual(['early', 'never']);
});

it('finds a replica that does not restart, and a repeated side effect, which no client sees', async () => {
  const once = writeAdapter(
    `import fs from 'node:fs';
    import http from 'node:http';
    if (fs.existsSync('lock')) process.exit(1);
    fs.writeFileSync('lock', '', { flush: true });
    http.createServer(async (request, response) => {
      const charge = () => fetch('http://payments/charges', { method: 'POST', signal: AbortSignal.timeout(20) });
      await charge().catch(charge).catch(() => {});
      response.end();
    }).listen(80);`,
    'once.mjs',
  );
  const entry = writeAdapter(`const values = {};
    export const client = ({ http }) => ({
      read: async ({ key }) => (await http.get('once', '/').catch(() => {}), values[key]),
      write: ({ key, value }) => (values[key] = value),
    });`);
  const result = await runOperations(
    { contract: 'store', entry },
    {
      workload,
      clients: 1,
      services: {
        once: { entry: once },
        payments: mock({ 'POST /charges': { status: 201 } }, { lostResponseRate: 0.5 }),
      },
      faults: [{ at: '700ms', kind: 'kill', target: 'once', for: '50ms' }],
    },
  );
  expect(listViolated(result)).toEqual(['service-recovers', 'no-duplicate-side-effects']);
});

async function runTest(options: Options, body?: (sim: SimWorld) => unknown): Promise<unknown> {
  const tests: (() => Promise<void>)[] = [];
  const simTest = createSimTest((_name, run) => tests.push(run), String, {});
  const adapter = { ...EMBEDDED, timeout: '100ms' };
  const seeds = { seeds: 1, freshSeeds: 0, shrink: false };
  simTest('own', { adapter, workload, faults: [], ...seeds, ...options }, body);
  return tests[0]!().then(
    () => null,
    (error: Error) => error.message,
  );
}

it('runs the body of a simTest for each run of the suite', async () => {
  const createBody = (goal: number, isWrong: boolean) => async (sim: SimWorld) => {
    sim.at('200ms').kill('n2', '100ms');
    sim.sometimes('few servers', () => sim.nodes('n').length === goal);
    const { history } = await sim.run('1s');
    if (isWrong || history.length === 0) throw new Error('wrong history');
  };
  const adapter = { ...EMBEDDED, timeout: '100ms', servers: 3 };
  expect(await runTest({ adapter }, createBody(2, false))).toBeNull();
  expect(await runTest({ adapter }, createBody(1, false))).toEqual(matchMessage('few servers'));
  expect(await runTest({ adapter }, createBody(2, true))).toEqual(matchMessage('wrong history'));
  const waits = async (sim: SimWorld): Promise<void> => {
    await sim.run();
    await new Promise(() => {});
  };
  expect(await runTest({}, waits)).toEqual(matchMessage('real timers'));
});

it('does not pass if no run reaches a sometimes invariant, or checks a rule', async () => {
  const invariants = { rare: { sometimes: () => false } };
  expect(await runTest({ invariants })).toEqual(matchMessage('rare'));
  const quorum = {
    adapter: { ...EMBEDDED, timeout: '100ms', servers: 3, quorum: 'majority' },
    liveness: { heal: ['n1', 'n2'] },
    invariants: { skipped: () => false },
    eventually: { 'also skipped': () => false },
  } as const;
  expect(await runTest(quorum)).toEqual(matchMessage('also skipped', 'fully healed'));
});

it('gives the reason for each refusal, and documents them all', () => {
  const define = (options: object) => () =>
    simulation({ name: 'own', adapter: { ...EMBEDDED, timeout: '100ms' }, ...options });
  expect(define({ client: async () => {} })).toThrow(matchMessage('client', 'history'));
  expect(define({ faults: 'auto' })).toThrow(matchMessage('faults: auto', 'adapter'));
  expect(define({ always: { 'election-safety': () => true } })).toThrow(
    matchMessage('election-safety'),
  );
  const page = new URL('../../../docs/reference/adapters/log.md', import.meta.url);
  const text = readFileSync(page, 'utf8');
  expect(Object.keys(CONTRACT_LIMITS).filter((name) => !text.includes(`\`${name}\``))).toEqual([]);
});
