import { performance } from 'node:perf_hooks';

import { expandNames, runScenario } from '../../scenario/index.ts';
import {
  compileDocument,
  DEFAULT_PLAN,
  generateDocument,
  listViolations,
  readSubject,
  shrink,
  withDocument,
  writeScenario,
  type Failure,
  type ScenarioDocument,
  type Subject,
} from '../../search/index.ts';
import type { Metrics } from './engine-bench.ts';

/** A planted bug and a scripted scenario that triggers it, which is the baseline for shrinking. */
export interface ShrinkCase {
  readonly bug: string;
  readonly handMade: Subject;
}

/** The result of shrinking one failing seed. */
export interface ShrinkRow {
  readonly bug: string;
  readonly seed: string;
  readonly property: string;
  readonly before: number;
  readonly after: number;
  readonly handMade: number;
  readonly ratio: number;
  /**
   * The smallest known size for the same property, among this bug's seeds and the scripted scenario
   * before and after shrinking.
   */
  readonly best: number;
  readonly seconds: number;
  readonly runs: number;
  readonly minimal: boolean;
  /** True if every replay of the written file gave the same violation and hash. */
  readonly replayed: boolean;
}

export interface ShrinkBench {
  readonly rows: readonly ShrinkRow[];
  /** The cases with fewer failing seeds than requested. */
  readonly missing: readonly string[];
  readonly metrics: Metrics;
}

/** Raft bugs that have a scripted scenario and that random search also finds. */
export const SHRINK_CASES: Readonly<Record<string, string>> = {
  'apply-on-append': 'apply-before-commit',
  'double-vote': 'split-brain-double-vote',
  'no-up-to-date-check': 'vote-uptodate-bug',
  'local-clock-in-apply': 'rsm-local-clock',
  'figure-8': 'figure8-bug',
  'half-is-enough': 'split-brain-half-is-enough',
  'fixed-timeouts': 'split-vote-fixed',
  'no-consistency-check': 'log-matching-no-check',
  'no-dedup': 'cinemas-counter-no-dedup',
  'ack-before-sync': 'ack-before-sync',
  'vote-before-sync': 'vote-once-forgotten',
  'learner-counted': 'learner-counted',
  'commit-needs-everyone': 'quorum-core-write-all',
};

const SEEDS_TRIED = 300;
const REPLAYS = 3;

/**
 * Counts the items that a reader must follow: faults, operations, servers and clients. Preloaded
 * log entries count too, because a random run needs operations to create them.
 */
export function scheduleSize({ faults, script, topology, config }: ScenarioDocument): number {
  const planted = config?.['logs'];
  return (
    (faults ?? []).length +
    (script ?? []).length +
    expandNames(topology.servers, 'n').length +
    expandNames(topology.clients, 'c').length +
    (Array.isArray(planted) ? planted.flat().length : 0)
  );
}

/**
 * Shrinks the first failing swarm seeds of each case, and compares the result with the scripted
 * scenario. Only violations that the scripted scenario expects are used.
 */
export function benchShrink(
  base: Subject,
  cases: readonly ShrinkCase[],
  seedsPerCase: number,
  onRow: (row: ShrinkRow) => void = () => undefined,
): ShrinkBench {
  const rows: ShrinkRow[] = [];
  const missing: string[] = [];
  for (const one of cases) {
    const failing = findFailingRuns(base, one, seedsPerCase);
    if (failing.length < seedsPerCase)
      missing.push(`${one.bug}: ${failing.length} failing seeds of ${SEEDS_TRIED}`);
    const measured = failing.map((run) => measure(one, run));
    for (const row of measured) {
      const sameProperty = measured.filter(({ property }) => property === row.property);
      const best = Math.min(
        shrinkScripted(one, row.property),
        ...sameProperty.flatMap(({ after, handMade }) => [after, handMade]),
      );
      rows.push({ ...row, best });
      onRow({ ...row, best });
    }
  }
  return { rows, missing, metrics: summarize(rows) };
}

interface FailingRun {
  readonly subject: Subject;
  readonly seed: string;
  readonly failure: Failure;
}

function findFailingRuns(
  base: Subject,
  { bug, handMade }: ShrinkCase,
  count: number,
): FailingRun[] {
  const wanted = Object.entries(handMade.document.properties ?? {}).flatMap(([name, declared]) =>
    declared === 'violated' ? [name] : [],
  );
  const found: FailingRun[] = [];
  const planted = withDocument(base, { ...base.document, bug });
  for (let index = 1; index <= SEEDS_TRIED && found.length < count; index += 1) {
    const seed = `m${index}`;
    const document = generateDocument(planted, seed, { ...DEFAULT_PLAN, swarm: true });
    const subject = withDocument(base, document);
    const [failure] = listViolations(runScenario(compileDocument(subject), { seed }));
    if (failure !== undefined && wanted.includes(failure.property))
      found.push({ subject, seed, failure });
  }
  return found;
}

/** Returns the size of the scripted scenario after shrinking it for one property. */
function shrinkScripted({ handMade }: ShrinkCase, property: string): number {
  const seed = handMade.document.seed ?? '1';
  const seen = listViolations(runScenario(compileDocument(handMade), { seed }));
  const failure = seen.find((one) => one.property === property);
  if (failure === undefined) return Infinity;
  const { signature } = failure;
  return scheduleSize(shrink({ subject: handMade, seed, signature, explain: false }).document);
}

function measure(
  { bug, handMade }: ShrinkCase,
  { subject, seed, failure }: FailingRun,
): Omit<ShrinkRow, 'best'> {
  const startMs = performance.now();
  const { signature } = failure;
  const shrunk = shrink({ subject, seed, signature, explain: false });
  const seconds = (performance.now() - startMs) / 1_000;
  const { before } = shrunk;
  const after = scheduleSize(shrunk.document);
  const scriptedSize = scheduleSize(handMade.document);
  const again = readSubject(writeScenario(shrunk.document), 'shrunk.yaml');
  const replayed = Array.from({ length: REPLAYS }, () =>
    runScenario(compileDocument(again), { seed: again.document.seed! }),
  ).every(
    (result) =>
      result.hash === shrunk.result.hash &&
      listViolations(result).some(({ property }) => property === failure.property),
  );
  return {
    bug,
    seed,
    property: failure.property,
    before: before.faults + before.operations + before.servers + before.clients,
    after,
    handMade: scriptedSize,
    ratio: after / scriptedSize,
    seconds,
    runs: shrunk.runs,
    minimal: shrunk.minimal,
    replayed,
  };
}

function summarize(rows: readonly ShrinkRow[]): Metrics {
  const ratios = rows.map(({ ratio }) => ratio).sort((a, b) => a - b);
  return {
    seeds: rows.length,
    bugs: new Set(rows.map(({ bug }) => bug)).size,
    atMostTwice: ratios.filter((ratio) => ratio <= 2).length,
    worstRatio: ratios.at(-1) ?? 0,
    worstRatioToBest: Math.max(0, ...rows.map(({ after, best }) => after / best)),
    medianRatio: ratios[ratios.length >> 1] ?? 0,
    slowestSeconds: Math.max(0, ...rows.map(({ seconds }) => seconds)),
    minimal: rows.filter(({ minimal }) => minimal).length,
    replayed: rows.filter(({ replayed }) => replayed).length,
  };
}
