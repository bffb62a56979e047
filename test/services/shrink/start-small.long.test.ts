import { expect, it } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runScenario } from '../../../src/scenario/index.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { listViolations } from '../../../src/search/campaign/signature.ts';
import { compileDocument, readSubject, shrink } from '../../../src/search/index.ts';
import { Trials } from '../../../src/search/shrink/trials.ts';
import { onNextMacrotask } from '../../../src/sim/index.ts';
import { findProgram, type Options } from '../adapters/operations.ts';

const BUGS: Record<string, () => Options> = {
  store: () => ({
    adapter: { contract: 'store', entry: findProgram('memory-store.mjs'), timeout: '100ms' },
    faults: { weights: { 'kill-one': 1 } },
  }),
  lock: () => ({
    duration: '3s',
    services: { cache: redis() },
    adapter: {
      contract: 'lock',
      entry: findProgram('lease-lock.mjs'),
      timeout: '1s',
      env: { VARIANT: 'equal tokens' },
    },
  }),
};

it.each([['lock', 0]])(
  'shrinks a bug behind a %s adapter to three operations and %i faults',
  async (contract, faults) => {
    const { scenario, protocol } = simulation({
      name: 'own',
      duration: '1s',
      ...BUGS[contract]!(),
    });
    await waitForServices();
    const subject = { document: scenario, file: 'own.mjs', protocols: { own: protocol } };
    const { after, document } = await onNextMacrotask(() => {
      const seed = [...'123456789'].find(
        (one) => listViolations(runScenario(compileDocument(subject), { seed: one })).length > 0,
      )!;
      return shrink({ subject, seed, explain: false });
    });
    expect(after.faults).toBe(faults);
    expect(after.operations).toBeLessThanOrEqual(3);
    for (const { choices } of document.script!)
      expect(choices).toHaveProperty(contract === 'lock' ? 'hold' : 'server');
  },
);

it('measures ranges past the end of the run', () => {
  const subject = readSubject(
    `
protocol: commit
bug: drops-valid-tail
topology: { servers: [n1, n4], clients: [c3] }
config: { presume: commit, onePhase: false }
network: { latency: 6ms }
disk: { sync: 500us, unsynced: none }
duration: 507ms
liveness: none
script: [{ at: 300ms, client: c3, do: transfer, key: x, value: { to: z, amount: 16 } }]
faults: [{ kind: power-loss, target: [n1, n4], at: 500ms, for: 0us }]
`,
    'commit.yaml',
  );
  const { necessity, twin, document, after } = shrink({ subject, seed: '7022' });
  expect(necessity[0]!.slack).toMatchObject([
    { of: 'at', passesBelowUs: expect.any(Number) as unknown, passesAboveUs: null },
    { of: 'for', passesAboveUs: null },
  ]);
  expect(twin!.difference).toMatch(/earlier$/);
  expect(document.network!.latency).toBe('1ms');
  expect(after.activeEvents).toBe(after.events);
});

it('does not count the retries that wait for the liveness bound', () => {
  const subject = readSubject(
    `
protocol: tcc
bug: gives-up
topology: { servers: 2, clients: 1 }
network: { latency: 1ms }
disk: { sync: 500us }
duration: 400ms
liveness: { extend: true, check: full, within: 11s }
script: [{ at: 0s, client: c1, do: order, key: b, value: { price: 4 } }]
faults: [{ at: 0s, kind: kill, target: n2, for: 400ms }]
`,
    'tcc.yaml',
  );
  const { after, stoppedBy } = shrink({ subject, seed: '1', limits: { maxRuns: 1 } });
  expect(stoppedBy).toBe('runs');
  expect(after.activeEvents).toBeGreaterThan(10);
  expect(after.activeEvents).toBeLessThan(after.events / 2);
});

it("counts the checker's work, and checks only the failing level", () => {
  const subject = readSubject(
    'protocol: paxos-commit\nduration: 200ms\ntopology: { servers: 5, clients: 3 }\nworkload: { mix: { transfer: 1, read: 1 }, keys: 2 }',
    'paxos-commit.yaml',
  );
  const { document } = subject;
  const result = runScenario(compileDocument(subject), { seed: '1' });
  const limits = { maxRuns: 9, maxMs: Infinity, explainMs: Infinity };
  const [history, invariant] = ['linearizable', 'agreement'].map((property) => {
    const trials = new Trials(
      subject,
      '1',
      { document, result, failure: { property } as never },
      limits,
    );
    trials.run(document);
    trials.maxCheckerStates = 1;
    return { work: trials.work, isAbandoned: trials.run(document) === null };
  });
  expect(history!.work).toBeGreaterThan(invariant!.work);
  expect([history!.isAbandoned, invariant!.isAbandoned]).toEqual([true, false]);
});

it('refuses a choice that the contract does not make', () => {
  const { scenario, protocol } = simulation({ name: 'own', ...BUGS.store() });
  const script = [{ at: '1ms', client: 'c1', do: 'read', key: 'x', choices: { hold: '1s' } }];
  const subject = {
    document: { ...scenario, script },
    file: 'own.mjs',
    protocols: { own: protocol },
  };
  expect(() => compileDocument(subject)).toThrow('choices.hold');
});

it('lists the messages of a run that is repeated without its observer', () => {
  const subject = readSubject(
    '{ protocol: raft, bug: apply-on-append, workload: default }',
    'own.yaml',
  );
  const result = runScenario(compileDocument(subject), { seed: '1' });
  const first = { document: subject.document, result, failure: listViolations(result)[0] };
  const limits = { maxRuns: 1, maxMs: Infinity, explainMs: Infinity };
  const runs = {
    *run(scenario, options) {
      yield runScenario(scenario, options);
      return runScenario(scenario, { seed: options.seed });
    },
  };
  const recorded = new Trials(subject, '1', first, limits, undefined, runs).recordMessages(
    subject.document,
  );
  expect(recorded.world.network.sentMessages.length).toBeGreaterThan(0);
});
