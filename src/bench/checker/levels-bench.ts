import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { compileScenario, getOutcome, PROTOCOLS, runScenario } from '../../scenario/index.ts';
import type { Metrics } from '../speed/engine-bench.ts';
import { runInProcess } from './checker-bench.ts';
import type { LevelResult } from './checker-case.ts';
import { generateReplicated } from './generate-replicated.ts';

/** The levels to check for each store. The first case is the baseline of the ratios. */
const CASES = [
  ['linearizable', ['linearizable', 'sequential', 'weak-causal']],
  ['sequential', ['sequential', 'weak-causal']],
  ['causal', ['weak-causal']],
] as const;

const STALE_READ = [
  { f: 'write', value: -1 },
  { f: 'write', value: -2 },
  { f: 'read', value: -1 },
].flatMap((operation) =>
  ['invoke', 'ok'].map((type) => ({ process: 0, type, key: 0, ...operation })),
);

const formatEvents = (events: Iterable<object>): string =>
  Array.from(events, (event) => `${JSON.stringify(event)}\n`).join('');

const RAFT_SEEDS = 5;

/**
 * Measures the weaker levels relative to linearizability on histories with timeouts, and the share
 * of the checks in a Raft run with many clients. `quick` omits the larger sizes.
 */
export function benchLevels(quick: boolean): Metrics {
  const metrics = { ...measureHistories(100_000), ...measureRaft(100) };
  return quick ? metrics : { ...metrics, ...measureHistories(1_000_000), ...measureRaft(500) };
}

function measureHistories(operations: number): Metrics {
  const metrics: Metrics = {};
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'));
  const file = join(folder, 'history.jsonl');
  let baseline: LevelResult | undefined;
  const measure = (name: string, level: string, expected: string): void => {
    const result = runInProcess<LevelResult>(['level', file, level]);
    baseline ??= result;
    const prefix = `${name}-${operations}.${level}`;
    metrics[`${prefix}.passed`] = Number(result.verdict === expected);
    metrics[`${prefix}.cpuSeconds`] = result.cpuSeconds;
    metrics[`${prefix}.ratio`] = result.cpuSeconds / baseline.cpuSeconds;
    metrics[`${prefix}.residentMib`] = result.maxResidentMib;
  };
  try {
    for (const [store, levels] of CASES) {
      const events = generateReplicated({ store, operations, renumbers: true, seed: 1 });
      writeFileSync(file, formatEvents(events));
      for (const level of levels) measure(`${store}-store`, level, 'holds');
      appendFileSync(file, formatEvents(STALE_READ));
      measure(`${store}-store-with-violation`, levels[0], 'violated');
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  return metrics;
}

function measureRaft(clients: number): Metrics {
  const document = {
    name: 'many-clients',
    protocol: 'raft',
    topology: { servers: 3, clients },
    duration: '4s',
    workload: { mix: { read: 4, write: 2, cas: 1, append: 1, delete: 1 }, keys: 2 },
    faults: 'default',
  };
  const scenario = compileScenario(JSON.stringify(document), 'many-clients.json', PROTOCOLS);
  let passed = 0;
  let checkMs = 0;
  let totalMs = 0;
  for (let seed = 0; seed < RAFT_SEEDS; seed += 1) {
    const { properties, timings } = runScenario(scenario, { seed: `bench-${seed}` });
    passed += Number(getOutcome(properties) === 'passed');
    checkMs += timings.checkMs;
    totalMs += timings.simulateMs + timings.checkMs;
  }
  return {
    [`raft-${clients}-clients.passedShare`]: passed / RAFT_SEEDS,
    [`raft-${clients}-clients.checkerShare`]: checkMs / totalMs,
  };
}
