import type { NodeId } from '../../../sim/index.ts';
import { FeatureUse } from '../common/feature-use.ts';
import type { TccConfig } from './config.ts';
import type { SecondPhase } from './messages.ts';
import type { FenceState } from './records.ts';

/** The name and the `minRuns` of each goal. */
export const GOALS = {
  doubt: ['transaction in doubt', 60],
  release: ['released reservation', 10],
  emptyRollback: ['empty rollback', 15],
  cleanUp: ['fence clean-up', 15],
  alert: ['alert', 20],
  databaseError: ['database error', 10],
  checkpoint: ['checkpoint', 10],
} as const;

/** A longer reservation means that the branch has missed the decision, whatever the timeouts are. */
const MAX_USUAL_RESERVATION_US = 300_000;
/** The clean-up has run at least once in this time. */
const CLEAN_UP_SLACK_US = 2_000_000;
/** With this many expected errors, 95% of the runs have one. */
const MIN_EXPECTED_ERRORS = 3;

/** Derives the opportunities from the calls and the records, so that a dead feature still has them. */
export class TccFeatures extends FeatureUse<keyof typeof GOALS> {
  readonly #config: TccConfig;
  /** The number of Confirm or Cancel calls of each branch. */
  readonly #calls = new Map<string, number>();
  #records = 0;
  #firstEndUs = Infinity;

  constructor(config: TccConfig) {
    super();
    this.#config = config;
  }

  called(service: NodeId, { type, gid }: SecondPhase, hasReserved: boolean): void {
    if (type === 'Cancel') this.offered.add(hasReserved ? 'release' : 'emptyRollback');
    const key = `${service} ${gid}`;
    const calls = (this.#calls.get(key) ?? 0) + 1;
    this.#calls.set(key, calls);
    if (calls > this.#config.alertAfter) this.offered.add('alert');
  }

  /** @param maxReservedUs The longest reservation so far. */
  written(state: FenceState, nowUs: number, maxReservedUs: number): void {
    const { tryTimeoutUs, retryUs, fenceRetentionUs, statementErrorPercent } = this.#config;
    this.#records += 1;
    if (state === 'tried') this.promised(nowUs);
    else this.#firstEndUs = Math.min(this.#firstEndUs, nowUs);
    if (state === 'cancelled') this.used.add('release');
    if (state === 'suspended') this.used.add('emptyRollback');
    if (maxReservedUs > Math.min(tryTimeoutUs + retryUs, MAX_USUAL_RESERVATION_US))
      this.used.add('doubt');
    if (nowUs > this.#firstEndUs + fenceRetentionUs + CLEAN_UP_SLACK_US)
      this.offered.add('cleanUp');
    if (this.#records * statementErrorPercent >= 100 * MIN_EXPECTED_ERRORS)
      this.offered.add('databaseError');
  }
}
