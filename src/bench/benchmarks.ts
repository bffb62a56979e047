// Overview: the benchmarks of `splitbrain bench`; no product code depends on them. `speed/` and
// `checker/` measure throughput in real time. `locks/`, `stores/` and `consensus/` compare
// protocols in simulated time, and `tools/docs` builds its tables from them.
import { readFileSync } from 'node:fs';

import { compileScenario, PROTOCOLS } from '../scenario/index.ts';
import { readSubject, type Subject } from '../search/index.ts';
import { packagePath } from '../util/index.ts';
import { benchChecker } from './checker/checker-bench.ts';
import { benchLevels } from './checker/levels-bench.ts';
import { benchConsensus } from './consensus/compare.ts';
import { benchLocks } from './locks/bench-locks.ts';
import { benchCampaign } from './speed/campaign-bench.ts';
import { benchEngine, type Metrics } from './speed/engine-bench.ts';
import { benchLoad } from './speed/load-bench.ts';
import { benchRaft } from './speed/raft-bench.ts';
import { benchShootout, SCHEMES } from './speed/shootout-bench.ts';
import { benchShrink, SHRINK_CASES } from './speed/shrink-bench.ts';
import { benchStores } from './stores/bench-stores.ts';
import { SITUATIONS } from './stores/store-matrix.ts';
import { formatShootout } from './text/shootout-text.ts';
import { SHRINK_BENCH_HEAD, formatShrinkRow } from './text/shrink-bench-table.ts';
import {
  STORE_MATRIX_HEAD,
  STORE_MATRIX_LEGEND,
  formatStoreRow,
} from './text/store-matrix-text.ts';

interface BenchContext {
  /** Do about a tenth of the work. */
  readonly quick: boolean;
  /** Prints a row of a table as soon as it is measured. */
  readonly printRow: (line: string) => void;
}

export interface Benchmark {
  readonly run: (context: BenchContext) => Metrics | Promise<Metrics>;
  /** Replaces the list of metrics. Only benchmarks that count in simulated time have this. */
  readonly format?: (metrics: Metrics) => readonly string[];
}

export const BENCHMARKS: Readonly<Record<string, Benchmark>> = {
  engine: { run: ({ quick }) => benchEngine(quick ? 20_000 : 100_000) },
  raft: { run: runRaft },
  locks: { run: ({ quick }) => benchLocks(quick) },
  consensus: { run: () => benchConsensus() },
  campaign: { run: runCampaigns },
  shrink: { run: runShrink },
  services: { run: runServices },
  load: { run: ({ quick }) => benchLoad(quick ? 100_000 : 1_000_000) },
  checker: { run: ({ quick }) => benchChecker(quick) },
  levels: { run: ({ quick }) => benchLevels(quick) },
  stores: { run: runStores, format: () => STORE_MATRIX_LEGEND },
  shootout: { run: runShootout, format: formatShootout },
};

function readBundled(name: string): Subject {
  const file = packagePath(`scenarios/${name}.yaml`);
  return readSubject(readFileSync(file, 'utf8'), file);
}

function runRaft({ quick }: BenchContext): Metrics {
  const file = packagePath('scenarios/raft/default-faults.yaml');
  const scenario = compileScenario(readFileSync(file, 'utf8'), file, PROTOCOLS);
  return benchRaft(scenario, file, quick ? 50 : 500);
}

function runCampaigns({ quick }: BenchContext): Promise<Metrics> {
  const sizes = quick
    ? { seeds: 60, rounds: 1, memorySeeds: 400 }
    : { seeds: 3_000, rounds: 2, memorySeeds: 100_000 };
  const small = readBundled('raft/lin-read-after-write');
  return benchCampaign(readBundled('raft/default-faults'), small, sizes);
}

function runShrink({ quick, printRow }: BenchContext): Metrics {
  const cases = Object.entries(SHRINK_CASES).map(([bug, name]) => ({
    bug,
    handMade: readBundled(`raft/${name}`),
  }));
  for (const line of SHRINK_BENCH_HEAD) printRow(line);
  const { metrics, missing } = benchShrink(
    readBundled('raft/default-faults'),
    quick ? cases.slice(0, 3) : cases,
    quick ? 1 : 2,
    (row) => {
      printRow(formatShrinkRow(row));
    },
  );
  for (const line of missing) printRow(`not found: ${line}`);
  return metrics;
}

async function runServices({ quick }: BenchContext): Promise<Metrics> {
  // Loaded late, so that the service runtime has no effect on the other measurements.
  const { benchServices } = await import('./speed/services-bench.ts');
  const { benchTopologies } = await import('./speed/topology-bench.ts');
  return {
    ...(await benchServices(quick ? 1_000 : 10_000, quick ? 10 : 100)),
    ...(await benchTopologies(quick ? 3 : 9)),
  };
}

function runStores({ quick, printRow }: BenchContext): Metrics {
  const situations = SITUATIONS.map((name) => readBundled(`replication/${name}`).document);
  printRow(STORE_MATRIX_HEAD);
  return benchStores(situations, quick ? 10 : 100, (measured) => {
    printRow(formatStoreRow(measured));
  });
}

function runShootout(): Metrics {
  return benchShootout(
    new Map(SCHEMES.map(({ name }) => [name, readBundled(`shootout/cost-shootout-${name}`)])),
  );
}
