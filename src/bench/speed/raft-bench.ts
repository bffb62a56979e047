import { execFileSync } from 'node:child_process';

import { runScenario, type RunResult, type Scenario } from '../../scenario/index.ts';
import { median, packageUrl, processCpuSeconds } from '../../util/index.ts';
import { type Metrics } from './engine-bench.ts';

const WARM_UP_SEEDS = 100;
const CLUSTER_RUNS = 15;
/** Simulated duration of one run of {@link benchCluster}. */
const CLUSTER_US = 120_000_000;

/**
 * Measures complete runs of a scenario, with faults, invariants and the history check. Each seed
 * also runs without invariants, which gives their cost. Rates use CPU time, so other processes do
 * not affect them.
 */
export function benchRaft(scenario: Scenario, scenarioFile: string, seeds: number): Metrics {
  const runOne = (seed: number, invariants: boolean): RunResult =>
    runScenario(scenario, { seed: `bench-${seed}`, invariants });
  for (let seed = 0; seed < WARM_UP_SEEDS; seed += 1) runOne(seed, seed % 2 === 0);
  const shares: number[] = [];
  let totalSeconds = 0;
  let simulateMs = 0;
  let checkMs = 0;
  let events = 0;
  let messages = 0;
  let virtualUs = 0;
  for (let seed = 0; seed < seeds; seed += 1) {
    const begin = processCpuSeconds();
    const full = runOne(seed, true);
    totalSeconds += processCpuSeconds() - begin;
    const bare = runOne(seed, false);
    simulateMs += full.timings.simulateMs;
    checkMs += full.timings.checkMs;
    events += full.events;
    messages += full.messages.delivered;
    virtualUs += full.virtualUs;
    shares.push(1 - bare.timings.simulateMs / full.timings.simulateMs);
  }
  return {
    seeds,
    eventsPerSeed: events / seeds,
    eventsPerSecond: events / totalSeconds,
    messagesPerSecond: messages / totalSeconds,
    seedsPerSecond: seeds / totalSeconds,
    virtualSecondsPerSecond: virtualUs / 1_000_000 / totalSeconds,
    invariantShare: Math.max(0, median(shares)),
    checkerShare: checkMs / (simulateMs + checkMs),
    ...benchCluster(scenario),
    ...measureRunMemory(scenarioFile),
  };
}

/**
 * Measures messages per second without faults, with one write in flight, 1-10 ms latency and 5%
 * loss. A plain Raft library can be timed on the same workload, although this one also has disks,
 * clients, a history and a hash. It runs with and without invariants, and the best run counts.
 */
function benchCluster(base: Scenario): Metrics {
  const scenario: Scenario = {
    ...base,
    clients: base.clients.slice(0, 1),
    network: { latency: { kind: 'uniform', minUs: 1000, maxUs: 10_000 }, lossPpm: 50_000 },
    workload: { ...base.workload!, mix: [{ f: 'write', weight: 1 }], thinkMinUs: 0, thinkMaxUs: 0 },
    nemesis: null,
    durationUs: CLUSTER_US,
    livenessUs: null,
    maxEvents: Infinity,
  };
  const measureRate = (seed: number, invariants: boolean): number => {
    const begin = processCpuSeconds();
    const { messages } = runScenario(scenario, { seed: `cluster-${seed}`, invariants });
    return messages.delivered / (processCpuSeconds() - begin);
  };
  let bare = 0;
  let checked = 0;
  for (let seed = 0; seed < CLUSTER_RUNS; seed += 1) {
    bare = Math.max(bare, measureRate(seed, false));
    checked = Math.max(checked, measureRate(seed, true));
  }
  return { messagesPerSecondBare: bare, messagesPerSecondInvariants: checked };
}

/** Measures the resident memory of a fresh process after one run, and of an idle process. */
function measureRunMemory(scenarioFile: string): Metrics {
  const cli = packageUrl('bin/splitbrain.js').href;
  const rss = (script: string): number =>
    Number(
      execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' })
        .trim()
        .split('\n')
        .at(-1),
    ) /
    1024 /
    1024;
  const report = 'console.log(process.memoryUsage().rss)';
  const floorMib = rss(report);
  const afterRunMib = rss(
    `process.argv = ['node', 'splitbrain', 'run', ${JSON.stringify(scenarioFile)}, '--no-files', '--quiet'];` +
      `await import(${JSON.stringify(cli)}); ${report}`,
  );
  return {
    nodeFloorMib: floorMib,
    oneRunMib: afterRunMib,
    oneRunAboveFloorMib: afterRunMib - floorMib,
  };
}
