import { runScenario, type RunResult } from '../../scenario/index.ts';
import { compileDocument, withDocument, type Subject } from '../../search/index.ts';
import type { Metrics } from './engine-bench.ts';

/** A transaction scheme in the comparison. */
export interface Scheme {
  readonly name: string;
  /** The messages for which a developer must write business logic in each service. */
  readonly handlers: readonly string[];
}

/** The schemes in table order. Each has a scenario named `cost-shootout-NAME`. */
export const SCHEMES: readonly Scheme[] = [
  { name: 'two-phase', handlers: ['Work'] },
  { name: 'three-phase', handlers: ['Work'] },
  { name: 'paxos-commit', handlers: ['Work'] },
  { name: 'percolator', handlers: [] },
  { name: 'tcc', handlers: ['Try', 'Confirm', 'Cancel'] },
  { name: 'saga', handlers: ['Action', 'Compensate'] },
  { name: 'messages', handlers: ['Transfer', 'CheckTx', 'PullReply', 'Reverse'] },
  { name: 'notification', handlers: ['Change', 'Call', 'Reconcile'] },
];

/** The measurements of each scheme. */
export const COLUMNS = [
  'latencyP50Us',
  'latencyP99Us',
  'lockTimeMeanUs',
  'messagesPerOperation',
  'forcedWritesPerOperation',
  'operationsPerSecond',
  'operationsPerSecondContended',
  'abortedPercentContended',
  'tornAuditsPercent',
  'handlers',
] as const;
export type Column = (typeof COLUMNS)[number];

const SEEDS = 5;
/** With this few accounts, the clients contend with each other. */
const CONTENDED_KEYS = 2;
/**
 * The metrics under which schemes report how long they lock or reserve rows. A scheme with neither
 * holds no rows.
 */
const LOCK_METRICS = ['lock-time-mean', 'reserved-mean'];
const BUSINESS = ['transfer', 'order'];

/**
 * Runs the same workload (transfers, orders and audits) with every scheme, without faults. All
 * results are counts or simulated times, so they are the same on every machine. `subjects` holds
 * the scenarios of {@link SCHEMES}.
 */
export function benchShootout(subjects: ReadonlyMap<string, Subject>): Metrics {
  const metrics: Metrics = {};
  for (const { name, handlers } of SCHEMES) {
    const subject = subjects.get(name);
    if (subject === undefined)
      throw new RangeError(`the scenario cost-shootout-${name} is missing`);
    const row = { ...measureScheme(subject), handlers: handlers.length };
    for (const column of COLUMNS) metrics[`${name}.${column}`] = row[column];
  }
  return metrics;
}

function measureScheme(subject: Subject): Record<Exclude<Column, 'handlers'>, number> {
  const cost = runSeeds(subject, { audits: false, keys: null });
  const read = runSeeds(subject, { audits: true, keys: null });
  const contended = runSeeds(subject, { audits: false, keys: CONTENDED_KEYS });
  const latencies = cost.flatMap(latenciesUs).sort((a, b) => a - b);
  const audits = sum(read, (result) => getMetric(result, 'audits'));
  const torn = sum(read, (result) => getMetric(result, 'torn-audits'));
  const done = sum(cost, countOk);
  const doneContended = sum(contended, countOk);
  const aborted = sum(contended, (result) => countOutcomes(result, 'fail'));
  return {
    latencyP50Us: quantile(latencies, 0.5),
    latencyP99Us: quantile(latencies, 0.99),
    lockTimeMeanUs: Math.round(sum(cost, lockTimeUs) / cost.length),
    messagesPerOperation: round(sum(cost, ({ messages }) => messages.sent) / done),
    forcedWritesPerOperation: round(
      sum(cost, (result) => getMetric(result, 'forced-writes')) / done,
    ),
    operationsPerSecond: round(done / seconds(cost)),
    operationsPerSecondContended: round(doneContended / seconds(contended)),
    abortedPercentContended: round((100 * aborted) / (aborted + doneContended)),
    tornAuditsPercent: round((100 * torn) / Math.max(1, audits)),
  };
}

function runSeeds(
  subject: Subject,
  { audits, keys }: { readonly audits: boolean; readonly keys: number | null },
): readonly RunResult[] {
  const { document } = subject;
  const { workload } = document;
  if (workload === undefined) throw new RangeError(`${subject.file} has no workload to measure`);
  const { transfer = 0, order = 0, audit = 0 } = workload.mix;
  const mix = { transfer, order, ...(audits ? { audit } : {}) };
  const changed = { ...workload, mix, ...(keys === null ? {} : { keys }) };
  // The final writes would count as throughput.
  const liveness = { check: 'reads' } as const;
  const scenario = compileDocument(
    withDocument(subject, { ...document, workload: changed, liveness }),
  );
  return Array.from({ length: SEEDS }, (_, index) =>
    runScenario(scenario, { seed: String(index + 1) }),
  );
}

function latenciesUs({ history }: RunResult): number[] {
  return history
    .operations()
    .filter(({ f, status }) => status === 'ok' && BUSINESS.includes(f))
    .map(({ invokeTimeUs, completeTimeUs }) => completeTimeUs - invokeTimeUs);
}

function countOutcomes({ operations }: RunResult, outcome: 'ok' | 'fail'): number {
  return BUSINESS.reduce((total, f) => total + (operations.get(f)?.[outcome] ?? 0), 0);
}

function countOk(result: RunResult): number {
  return countOutcomes(result, 'ok');
}

function getMetric({ figures }: RunResult, name: string): number {
  return figures.find((one) => one.name === name)?.value ?? 0;
}

function lockTimeUs(result: RunResult): number {
  return LOCK_METRICS.reduce((total, name) => total + getMetric(result, name), 0);
}

function seconds(results: readonly RunResult[]): number {
  return sum(results, ({ scenario }) => scenario.durationUs) / 1_000_000;
}

function sum(results: readonly RunResult[], of: (result: RunResult) => number): number {
  return results.reduce((total, result) => total + of(result), 0);
}

function quantile(sorted: readonly number[], fraction: number): number {
  return sorted[Math.min(sorted.length - 1, Math.floor(fraction * sorted.length))] ?? 0;
}

function round(value: number): number {
  return Math.round(10 * value) / 10;
}
