import type { CoverageGoal } from '../../kit/protocol.ts';
import type { ShadowLog } from '../../kit/shadow-log.ts';
import { decodeId } from './watermarks.ts';

/** A coordinator's log is due for compaction well before this length. */
const LONG_LOG_RECORDS = 30;
const LONG_LOG_RECORDS_PER_CLIENT = 8;

/** A run of this length and load has given the faults time to delay a decision. */
const LONG_RUN_US = 2_000_000;
const LONG_RUN_BRANCHES = 10;

type SharedFeature = 'doubt' | 'checkpoint';

/** Records which features had an opportunity to act in a run, and which took effect. */
export class FeatureUse<Feature extends string> {
  readonly offered: Set<Feature | SharedFeature> = new Set();
  readonly used: Set<Feature | SharedFeature> = new Set();
  isHealed = false;
  protected readonly clients: Set<string> = new Set();
  #promises = 0;

  requested(request: string): void {
    this.clients.add(decodeId(request).source);
  }

  /** Call this when a branch begins to wait for a decision. */
  promised(nowUs: number): void {
    this.#promises += 1;
    if (!this.isHealed && nowUs > LONG_RUN_US && this.#promises >= LONG_RUN_BRANCHES)
      this.offered.add('doubt');
  }

  /** Call this when a coordinator has appended a record. */
  logged({ records, compactions }: Pick<ShadowLog<unknown>, 'records' | 'compactions'>): void {
    if (compactions > 0) this.used.add('checkpoint');
    if (records > LONG_LOG_RECORDS + LONG_LOG_RECORDS_PER_CLIENT * this.clients.size)
      this.offered.add('checkpoint');
  }
}

/** Creates one goal for each feature, from its name and its `minRuns`. */
export function createFeatureGoals<
  Feature extends string,
  Monitor extends { readonly features: FeatureUse<Feature> },
>(
  table: Readonly<Record<Feature, readonly [name: string, minRuns: number]>>,
): CoverageGoal<Monitor>[] {
  return (Object.keys(table) as Feature[]).map((feature) => ({
    name: table[feature][0],
    isReached: ({ features }) => features.used.has(feature),
    appliesTo: ({ features }) => features.offered.has(feature),
    minRuns: table[feature][1],
  }));
}
