import { readFileSync } from 'node:fs';

import type { Subject } from '../../search/documents/document.ts';
import type { Metrics } from '../../bench/speed/engine-bench.ts';
import { CommandError } from '../io/exit-codes.ts';
import { print, printLines, tell } from '../io/output.ts';
import { formatTable } from '../../util/text/table.ts';
import { packagePath } from '../../util/package-paths.ts';

export interface BenchOptions {
  readonly json?: boolean;
  readonly quick?: boolean;
}

type Bench = (quick: boolean, tellRow: (line: string) => void) => Promise<Metrics>;

const BENCHES: Readonly<Record<string, Bench>> = {
  engine: async (quick) => {
    const { benchEngine } = await import('../../bench/speed/engine-bench.ts');
    return benchEngine(quick ? 20_000 : 100_000);
  },
  raft: async (quick) => {
    const { benchRaft } = await import('../../bench/speed/raft-bench.ts');
    const { loadScenario } = await import('../inputs/find-scenarios.ts');
    const file = packagePath('scenarios/raft/default-faults.yaml');
    return benchRaft(loadScenario(file), file, quick ? 50 : 500);
  },
  locks: async (quick) => {
    const { benchLocks } = await import('../../bench/locks/bench-locks.ts');
    return benchLocks(quick);
  },
  consensus: async () => {
    const { benchConsensus } = await import('../../bench/consensus/compare.ts');
    return benchConsensus();
  },
  campaign: async (quick) => {
    const { benchCampaign } = await import('../../bench/speed/campaign-bench.ts');
    const sizes = quick
      ? { seeds: 60, rounds: 1, memorySeeds: 400 }
      : { seeds: 3_000, rounds: 2, memorySeeds: 100_000 };
    const small = await bundledSubject('lin-read-after-write');
    return benchCampaign(await bundledSubject('default-faults'), small, sizes);
  },
  shrink: async (quick, tellRow) => {
    const { benchShrink, SHRINK_CASES } = await import('../../bench/speed/shrink-bench.ts');
    const { shrinkBenchLine, SHRINK_BENCH_HEAD } =
      await import('../../bench/text/shrink-bench-table.ts');
    const cases = await Promise.all(
      Object.entries(SHRINK_CASES).map(async ([bug, name]) => ({
        bug,
        handMade: await bundledSubject(name),
      })),
    );
    for (const line of SHRINK_BENCH_HEAD) tellRow(line);
    const { metrics, missing } = benchShrink(
      await bundledSubject('default-faults'),
      quick ? cases.slice(0, 3) : cases,
      quick ? 1 : 2,
      (row) => {
        tellRow(shrinkBenchLine(row));
      },
    );
    for (const line of missing) tellRow(`not found: ${line}`);
    return metrics;
  },
  services: async (quick) => {
    const { benchServices } = await import('../../bench/speed/services-bench.ts');
    return benchServices(quick ? 1_000 : 10_000, quick ? 10 : 100);
  },
  load: async (quick) => {
    const { benchLoad } = await import('../../bench/speed/load-bench.ts');
    return benchLoad(quick ? 100_000 : 1_000_000);
  },
  checker: async (quick) => {
    const { benchChecker } = await import('../../bench/checker/checker-bench.ts');
    return benchChecker(quick);
  },
  stores: async (quick, tellRow) => {
    const { benchStores } = await import('../../bench/stores/bench-stores.ts');
    const { SITUATIONS } = await import('../../bench/stores/store-matrix.ts');
    const { storeMatrixLine, STORE_MATRIX_HEAD } =
      await import('../../bench/text/store-matrix-text.ts');
    const subjects = await Promise.all(
      SITUATIONS.map((name) => bundledSubject(name, 'replication')),
    );
    tellRow(STORE_MATRIX_HEAD);
    const situations = subjects.map(({ document }) => document);
    return benchStores(situations, quick ? 10 : 100, (measured) => {
      tellRow(storeMatrixLine(measured));
    });
  },
  shootout: async () => {
    const { benchShootout, SCHEMES } = await import('../../bench/speed/shootout-bench.ts');
    const { readSubject } = await import('../../search/documents/document.ts');
    const subjects = SCHEMES.map(({ name }) => {
      const file = `scenarios/shootout/cost-shootout-${name}.yaml`;
      const text = readFileSync(packagePath(file), 'utf8');
      return [name, readSubject(text, file)] as const;
    });
    return benchShootout(new Map(subjects));
  },
};

/** Benches of virtual time and counts, which have no noise, and what people read below their rows instead of numbers by name. */
const TEXTS: Readonly<Record<string, (metrics: Metrics) => Promise<readonly string[]>>> = {
  shootout: async (metrics) =>
    (await import('../../bench/text/shootout-text.ts')).shootoutText(metrics),
  stores: async () => (await import('../../bench/text/store-matrix-text.ts')).STORE_MATRIX_LEGEND,
};

/** `splitbrain bench`. */
export async function bench(name: string, options: BenchOptions): Promise<void> {
  const chosen = BENCHES[name];
  if (chosen === undefined)
    throw new CommandError(
      `no bench is called "${name}": expected ${Object.keys(BENCHES).join(', ')}`,
    );
  const textOf = TEXTS[name];
  if (options.json !== true && textOf === undefined)
    tell(`bench ${name}: takes some minutes at most; the machine's noise is in the figures`);
  // With --json stdout is one object; the rows of a table are for people.
  const metrics = await chosen(options.quick ?? false, options.json === true ? tell : print);
  if (options.json === true) {
    print(JSON.stringify({ bench: name, metrics }, null, 2));
    return;
  }
  if (textOf !== undefined) {
    printLines(await textOf(metrics));
    return;
  }
  printLines(formatTable(Object.entries(metrics).map(([key, value]) => [key, figure(value)])));
}

async function bundledSubject(name: string, family = 'raft'): Promise<Subject> {
  const { readSubject } = await import('../../search/documents/document.ts');
  const { readText } = await import('../inputs/find-scenarios.ts');
  const file = packagePath(`scenarios/${family}/${name}.yaml`);
  return readSubject(readText(file), file);
}

function figure(value: number): string {
  if (Number.isInteger(value)) return String(value);
  return value >= 1000 ? Math.round(value).toLocaleString('en-US') : value.toPrecision(3);
}
