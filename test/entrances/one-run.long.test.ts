// A seed is one run: whatever records it, and whatever ran before it.
import { expect, it } from 'vitest';

import { redis } from '../../src/api/services.ts';
import { traceRun } from '../../src/cli/report/run-report.ts';
import { recordRun } from '../../src/report/trace/recorded-run.ts';
import { runScenario } from '../../src/scenario/index.ts';
import { DEFAULT_PLAN, SeedRunner } from '../../src/search/campaign/seed-runner.ts';
import { hasViolation } from '../../src/search/campaign/signature.ts';
import { compileDocument, withDocument } from '../../src/search/documents/document.ts';
import { withExplicitFaults } from '../../src/search/documents/explicit.ts';
import { shrink } from '../../src/search/shrink/shrink.ts';
import { applySwarm } from '../../src/search/strategies/swarm.ts';
import { simulation } from '../../src/services/define/define-simulation.ts';
import { waitForServices } from '../../src/services/lifecycle/service-runtime.ts';
import { onNextMacrotask } from '../../src/sim/index.ts';
import { writeAdapter } from '../services/adapters/operations.ts';
import { findBySeed } from '../support/find-seed.ts';
import { readSuite } from '../support/suite-runs.ts';

const PLAN = { ...DEFAULT_PLAN, verifyPercent: 0 };

const summarize = ({ hash, events, properties }) => ({
  hash,
  events,
  verdicts: properties.map(({ name, verdict, excused }) => [name, verdict, excused]),
});

/** @param runner It may have run other seeds before. */
function expectOneRun(subject, seed: string, runner: SeedRunner): void {
  const generated = withDocument(subject, applySwarm(subject, seed, false));
  const scenario = compileDocument(generated);
  const run = runScenario(scenario, { seed });
  const { schedule } = run;
  const report = runner.run(seed);
  const explicit = withDocument(subject, withExplicitFaults(generated.document, schedule));
  const opened = {
    scenario,
    seed,
    schedule,
    hash: run.hash,
    checkpoints: [],
    scenarioText: JSON.stringify(generated.document),
  };
  const others = {
    campaign: report.result,
    replay: recordRun(scenario, { seed, schedule }).result,
    report: traceRun({ ...opened, folder: null, keptOnlyIn: null, otherVersion: null }).result,
  };
  for (const [name, other] of Object.entries(others))
    expect(summarize(other), `${name} of seed ${seed}`).toEqual(summarize(run));
  expect(report).toMatchObject({ hash: run.hash, divergence: null });
  // The shrinker starts from this scenario, which has no random faults to check the coverage of.
  const start = runScenario(compileDocument(explicit), { seed, freeze: true, judgeBug: false });
  expect([start.hash, hasViolation(start)]).toEqual([run.hash, hasViolation(run)]);
  if (!hasViolation(run)) return;
  const shrunk = shrink({ subject: generated, seed, limits: { maxRuns: 1 }, explain: false });
  const replayed = runScenario(compileDocument(withDocument(subject, shrunk.document)), {
    seed: shrunk.document.seed!,
  });
  expect([replayed.hash, hasViolation(replayed)]).toEqual([shrunk.result.hash, true]);
}

function expectOneFailure(subject, pinned: number): void {
  const runner = new SeedRunner(subject, PLAN);
  const seed = findBySeed({ pinned, count: 200 }, (one) =>
    runner.run(String(one)).outcome === 'failed' ? String(one) : undefined,
  );
  expect(seed).toBeDefined();
  expectOneRun(subject, seed!, runner);
}

it.each([
  ['raft', 'no-consistency-check', 1],
  ['redlock', 'half-is-enough', 1],
])('the suite %s has one run for a seed that fails with %s', (name, bug, failingSeed) => {
  expectOneFailure(readSuite(name, `bug: ${bug}\n`), failingSeed);
});

it('has one run for a seed whose late replies depend on the contents of requests', () => {
  const suite = readSuite('2pc');
  const runner = new SeedRunner(suite, PLAN);
  runner.run('578');
  expectOneRun(suite, '579', runner);
});

it('a lock adapter has one run for a seed that fails', async () => {
  const source = new URL('../services/adapters/useless-adapters.mjs', import.meta.url).href;
  const { scenario, protocol } = simulation({
    name: 'own',
    adapter: {
      entry: writeAdapter(`export { lock as client } from '${source}';`),
      timeout: '300ms',
      contract: 'lock',
      assumes: ['clocks are accurate'],
      env: { WAY: 'never finishes' },
    },
    duration: '1s',
    services: { cache: redis({ persistence: 'always' }) },
    clients: 2,
    liveness: '1s',
  });
  await waitForServices();
  await onNextMacrotask(() => {
    expectOneFailure({ document: scenario, file: 'own.mjs', protocols: { own: protocol } }, 1);
  });
});
