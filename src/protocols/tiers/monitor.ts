import { SequenceMap, type NodeId } from '../../sim/index.ts';
import { fact, phrase } from '../../checker/index.ts';
import { getOrCreate } from '../../util/index.ts';
import { ViolationReporter } from '../kit/violations.ts';
import type {
  FigureSeries,
  InvariantViolation,
  MetricValues,
  ReportViolation,
} from '../kit/protocol.ts';
import { CACHE_METRICS, CacheCounts } from './cache-counts.ts';
import { FAILURE_METRICS, FailureCounts } from './failure-counts.ts';
import type { TierResponse, Cause, Read } from './messages.ts';
import { PendingWrites } from './pending-writes.ts';
import { RecentRequests } from './recent-requests.ts';
import { SCALING_METRICS, ScalingMonitor } from './scaling/scaling-monitor.ts';
import { SERIES } from '../kit/series-names.ts';
import { GAUGE_STEP_US, TimeSeries } from '../kit/time-series.ts';

export const METRICS = {
  'data-reads': { unit: 'count', description: 'reads that reached a database' },
  'data-reads-peak': {
    unit: 'count',
    description: 'maximum number of database reads in one second',
  },
  'cache-hits': {
    unit: 'percent',
    description: 'percentage of reads whose first cache lookup was a hit',
  },
  'in-flight-max': {
    unit: 'count',
    description: 'maximum number of requests in progress in one service',
  },
  'queued-max': { unit: 'count', description: 'maximum number of writes waiting in a queue' },
  'queued-longest': {
    unit: 'us',
    description: 'longest time from the acknowledgement by a queue or cache to the database write',
  },
  'dead-lettered': {
    unit: 'count',
    description: 'writes that a queue dead-lettered',
  },
  'keys-moved': {
    unit: 'count',
    description: 'keys that migrated to a new server',
  },
  'breaker-openings': { unit: 'count', description: 'times that a circuit breaker opened' },
  'best-key-answered': {
    unit: 'percent',
    description: 'success rate of the key with the highest success rate',
  },
  'worst-key-answered': {
    unit: 'percent',
    description: 'success rate of the key with the lowest success rate',
  },
  ...SCALING_METRICS,
  ...FAILURE_METRICS,
  ...CACHE_METRICS,
} as const;

const SECOND_US = 1_000_000;

interface Served {
  requests: number;
  responded: number;
}

/** Accounts for all requests and responses, to check that none is lost or invented. */
export class TiersMonitor {
  readonly scaling: ScalingMonitor;
  readonly writes: PendingWrites;
  readonly failures = new FailureCounts();
  readonly caches = new CacheCounts();
  readonly #reporter: ViolationReporter;
  readonly #nowUs: () => number;
  /**
   * The requests that each service has accepted and not yet responded to, by service and sender.
   */
  readonly #open: SequenceMap<true>[][] = [];
  /** For each cause, the number of database reads that are justified but have not happened yet. */
  readonly #causes: Record<Cause, number> = { asked: 0, miss: 0, retry: 0, 'warm-up': 0, query: 0 };
  /** Deduplicates database reads that the network delivers twice. */
  readonly #recent = new RecentRequests();
  #reads = 0;
  readonly #byKey = new Map<string, Served>();
  readonly #readsPerSecond = new TimeSeries(SERIES.databaseReads, 'count', SECOND_US, 'sum');
  readonly #hitsPerSecond = new TimeSeries(SERIES.cacheHits, 'count', SECOND_US, 'sum');
  readonly #missesPerSecond = new TimeSeries(SERIES.cacheMisses, 'count', SECOND_US, 'sum');
  readonly #inProgress = new TimeSeries(SERIES.inProgress, 'count', GAUGE_STEP_US, 'most');
  readonly #queued = new TimeSeries(SERIES.queued, 'count', GAUGE_STEP_US, 'most');
  #hits = 0;
  #lookUps = 0;
  #openings = 0;
  #moved = 0;

  constructor(report: ReportViolation, nameOf: (id: NodeId) => string, nowUs: () => number) {
    this.#reporter = new ViolationReporter(report, nameOf);
    this.#nowUs = nowUs;
    this.writes = new PendingWrites(this.#reporter);
    this.scaling = new ScalingMonitor(nameOf, nowUs);
  }

  arrived(node: NodeId, from: NodeId, replyTo: number): void {
    ((this.#open[node] ??= [])[from] ??= new SequenceMap()).set(replyTo, true);
  }

  /** Records a client request, which may cause one database read. */
  requested(): void {
    this.#causes.asked += 1;
  }

  /** Checks that a service responds to a request exactly once. */
  ended(node: NodeId, from: NodeId, replyTo: number): void {
    if (this.#open[node]?.[from]?.take(replyTo) === true) return;
    const [service, caller] = [this.#reporter.name(node), this.#reporter.name(from)];
    this.#reporter.violated(
      'one-fate',
      [node],
      fact`${service} responded to request ${replyTo} from ${caller}, which it had not accepted or had already responded to.`,
    );
  }

  /** Drops the requests that were in progress in a crashed process. */
  crashed(node: NodeId): void {
    this.#open[node] = [];
    this.failures.crashes += 1;
    this.caches.crashed(node);
    this.#inProgress.reset(node, this.#nowUs());
    this.#queued.reset(node, this.#nowUs());
  }

  lookedUp(node: NodeId, found: boolean): void {
    (found ? this.#hitsPerSecond : this.#missesPerSecond).add(node, this.#nowUs(), 1);
    this.#lookUps += 1;
    if (found) this.#hits += 1;
    else this.#causes.miss += 1;
  }

  warmsUp(): void {
    this.#causes['warm-up'] += 1;
  }

  queried(): void {
    this.#causes.query += 1;
  }

  retried(): void {
    this.#causes.retry += 1;
  }

  databaseRead(node: NodeId, from: NodeId, replyTo: number, { key, cause }: Read): void {
    this.#readsPerSecond.add(node, this.#nowUs(), 1);
    if (!this.#recent.isNew(from, replyTo)) return;
    this.#reads += 1;
    this.#causes[cause] -= 1;
    if (this.#causes[cause] >= 0) return;
    const [data, caller] = [this.#reporter.name(node), this.#reporter.name(from)];
    this.#reporter.violated(
      'one-cause',
      [node, from],
      fact`${caller} read ${key} from ${data} with the cause "${phrase(cause)}", but no such cause had occurred.`,
    );
  }

  inProgress(node: NodeId, requests: number): void {
    this.#inProgress.add(node, this.#nowUs(), requests);
  }

  queued(node: NodeId, writes: number): void {
    this.#queued.add(node, this.#nowUs(), writes);
  }

  /** Reports that a service has shed a request for an essential key. */
  shed(node: NodeId, key: string): void {
    const service = this.#reporter.name(node);
    this.#reporter.violated(
      'essentials-served',
      [node],
      fact`${service} shed a request for the essential key ${key}.`,
    );
  }

  /** Records that a key has migrated to a new server. */
  moved(): void {
    this.#moved += 1;
  }

  unfinished(): readonly InvariantViolation[] {
    const writes = this.writes.unfinished();
    return writes.length > 0 ? writes : this.scaling.unfinished();
  }

  countBacklog(): number {
    return this.writes.countBacklog() + this.scaling.countBacklog();
  }

  breakerOpened(): void {
    this.#openings += 1;
  }

  /** Records that a client received a response or timed out. */
  responded(key: string, { status }: TierResponse): void {
    const served = getOrCreate(this.#byKey, key, () => ({ requests: 0, responded: 0 }));
    served.requests += 1;
    if (status === 'ok') served.responded += 1;
  }

  series(): readonly FigureSeries[] {
    return [
      this.#readsPerSecond,
      this.#hitsPerSecond,
      this.#missesPerSecond,
      this.#inProgress,
      this.#queued,
      this.scaling,
    ]
      .map((one) => one.series())
      .filter(({ nodes }) => nodes.length > 0);
  }

  measure(): MetricValues<typeof METRICS> {
    const rates = [...this.#byKey.values()].map((one) => percent(one.responded, one.requests));
    return {
      'data-reads': this.#reads,
      'data-reads-peak': this.#readsPerSecond.peak,
      'cache-hits': percent(this.#hits, this.#lookUps),
      'in-flight-max': this.#inProgress.peak,
      'queued-max': this.#queued.peak,
      'queued-longest': this.writes.longestUs,
      'dead-lettered': this.writes.deadLetters,
      'keys-moved': this.#moved,
      'breaker-openings': this.#openings,
      'best-key-answered': rates.reduce((best, one) => Math.max(best, one), 0),
      'worst-key-answered': rates.reduce((worst, one) => Math.min(worst, one), 100),
      ...this.scaling.measure(),
      ...this.failures.measure(),
      ...this.caches.measure(),
    };
  }
}

/** Returns a percentage rounded down to tenths, so that 100 means all. */
function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.floor((1_000 * part) / whole) / 10;
}
