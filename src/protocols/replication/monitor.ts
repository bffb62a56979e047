import type { Message } from '../../sim/index.ts';
import type {
  FigureSeries,
  InvariantViolation,
  ViolationEvidence,
  MetricValues,
} from '../kit/protocol.ts';
import type { Exemption } from '../kit/exemption.ts';
import type { NeedlessWaits } from '../kit/needless-waits.ts';

export const METRICS = {
  'window-median': {
    unit: 'us',
    description:
      'median time from the acknowledgement of a write until it is visible on all replicas',
  },
  'window-99th': {
    unit: 'us',
    description:
      '99th percentile of the time until an acknowledged write is visible on all replicas',
  },
  'window-max': {
    unit: 'us',
    description: 'longest time until an acknowledged write was visible on all replicas',
  },
  'lost-writes': {
    unit: 'count',
    description: 'acknowledged writes that were lost',
  },
  failovers: { unit: 'count', description: 'number of times that another replica became primary' },
} as const;

/** Metrics of replication lag, lost writes and failovers. */
export type ReplicaMetrics = MetricValues<typeof METRICS>;

/** Checks and measures the replicas under any replication scheme. */
export interface StoreMonitor {
  readonly waits: Pick<NeedlessWaits<Message>, 'observe' | 'endEvent' | 'interrupted'>;
  /** Called when every server has been healed, and not only a quorum core. */
  onHealed?(): void;
  unfinished(): readonly InvariantViolation[];
  /** Counts the writes that the replicas of a log lack. */
  countBacklog?(): number;
  /** Runs the checks that apply at the end of the run. */
  ended(): void;
  /** Returns the reason why this configuration may have this violation, or null. */
  findExemption(
    property: string,
    evidence: ViolationEvidence,
    isUnreliable: boolean,
  ): Exemption | null;
  measure(): ReplicaMetrics;
  /**
   * Returns each replica's lag over time, as the number of acknowledged writes that it does not
   * expose.
   */
  behind(): FigureSeries['nodes'];
}

export function series(monitor: StoreMonitor): readonly FigureSeries[] {
  return [{ name: 'replica lag in writes', unit: 'count', nodes: monitor.behind() }];
}

/** Returns the given percentile of the values, or 0 if there are none. */
export function quantile(values: readonly number[], percent: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)] ?? 0;
}
