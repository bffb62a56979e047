import { fact } from '../../../checker/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { FigureSeries, InvariantViolation, MetricValues } from '../../kit/protocol.ts';
import { createViolation } from '../../kit/violations.ts';
import { GAUGE_STEP_US, TimeSeries } from '../../kit/time-series.ts';

export const SCALING_METRICS = {
  'pages-per-query': {
    unit: 'count',
    description: 'average number of pages that a query read in a database with a `table`',
  },
  'replication-lag-max': {
    unit: 'us',
    description: 'longest time from a commit until a replica applied it',
  },
  'concurrency-limit-max': {
    unit: 'count',
    description: 'highest value of an adaptive concurrency limit',
    better: 'neither',
  },
  'concurrency-limit-decreases': {
    unit: 'count',
    description: 'times that congestion lowered an adaptive concurrency limit',
    better: 'neither',
  },
} as const;

/** The writes that one replica must apply. */
interface ReplicaLog {
  /** The commit time of each write, by id. */
  readonly committedUs: Map<string, number>;
  missing: Set<string>;
}

/** Measures queries, replication and adaptive limits, and checks that replicas catch up. */
export class ScalingMonitor {
  readonly #nameOf: (id: NodeId) => string;
  readonly #nowUs: () => number;
  readonly #replicas = new Map<NodeId, ReplicaLog>();
  readonly #limits = new TimeSeries('concurrency limit', 'count', GAUGE_STEP_US, 'most');
  #queries = 0;
  #pages = 0;
  #maxLagUs = 0;
  #decreases = 0;

  constructor(nameOf: (id: NodeId) => string, nowUs: () => number) {
    this.#nameOf = nameOf;
    this.#nowUs = nowUs;
  }

  queried(pages: number): void {
    this.#queries += 1;
    this.#pages += pages;
  }

  limitChanged(node: NodeId, from: number, to: number): void {
    this.#limits.add(node, this.#nowUs(), to);
    if (to < from) this.#decreases += 1;
  }

  /** Records a write that `replica` must apply. A restarted primary reports its writes again. */
  committed(replica: NodeId, id: string): void {
    const { committedUs, missing } = this.#getLog(replica);
    if (committedUs.has(id)) return;
    committedUs.set(id, this.#nowUs());
    missing.add(id);
  }

  /** After a restart, only the writes that the replica recovers from its disk count as applied. */
  replicaStarted(replica: NodeId): void {
    const log = this.#getLog(replica);
    log.missing = new Set(log.committedUs.keys());
  }

  /** @param isNew False if the replica recovered the write from its disk. */
  replicated(replica: NodeId, id: string, isNew: boolean): void {
    const { committedUs, missing } = this.#getLog(replica);
    if (missing.delete(id) && isNew)
      this.#maxLagUs = Math.max(this.#maxLagUs, this.#nowUs() - committedUs.get(id)!);
  }

  #getLog(replica: NodeId): ReplicaLog {
    return getOrCreate(this.#replicas, replica, () => ({
      committedUs: new Map(),
      missing: new Set(),
    }));
  }

  unfinished(): readonly InvariantViolation[] {
    return [...this.#replicas].flatMap(([replica, { missing }]) => {
      const [first] = missing;
      if (first === undefined) return [];
      const name = this.#nameOf(replica);
      return createViolation(
        'promises-kept',
        [replica],
        fact`${missing.size} committed writes never reached the replica ${name}; the first was ${first}.`,
      );
    });
  }

  countBacklog(): number {
    return [...this.#replicas.values()].reduce((sum, { missing }) => sum + missing.size, 0);
  }

  series(): FigureSeries {
    return this.#limits.series();
  }

  measure(): MetricValues<typeof SCALING_METRICS> {
    return {
      'pages-per-query': this.#queries === 0 ? 0 : Math.round(this.#pages / this.#queries),
      'replication-lag-max': this.#maxLagUs,
      'concurrency-limit-max': this.#limits.peak,
      'concurrency-limit-decreases': this.#decreases,
    };
  }
}
