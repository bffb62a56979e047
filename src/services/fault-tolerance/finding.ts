import type { Anomaly, Fact } from '../../checker/index.ts';
import type { CheckPhase } from './check-phase.ts';
import type { Call } from '../../sim/index.ts';
import type { PropertyResult } from '../../scenario/run/run-result.ts';

/** A violation, or the suspicion of one. */
export interface Finding {
  /** Its `kind` becomes part of the failure's signature, so it has no times or counts. */
  readonly anomaly: Anomaly;
  readonly identity: NonNullable<PropertyResult['identity']>;
  readonly reasons: readonly Fact[];
  /** The affected service comes first. */
  readonly nodes: readonly string[];
  readonly event: number;
  /** The calls that the anomaly and the reasons quote with their times. */
  readonly calls?: readonly Call[];
  /** Present if the finding counts only when a run without faults behaves differently. */
  readonly comparison?: Comparison;
  /** Present if the finding rests on a guess. The check is then inconclusive, for this reason. */
  readonly doubt?: string;
  /** An experiment that changes the services, and so runs late. It returns false to clear them. */
  readonly retest?: () => boolean;
}

/** A number to measure at the end of a run without faults. */
export interface Comparison {
  /** Identifies the measurement, so that runs which need the same one can share it. */
  readonly key: string;
  measure(faultFree: CheckPhase): number;
  /** Returns the sentence that confirms the finding, or null if the faults did not cause it. */
  confirm(measured: number): Fact | null;
  /** Why the check is skipped if the finding is not confirmed. */
  readonly exemption?: string;
}

/** The findings of a check, or the reason why it does not apply to the run. */
export type CheckOutcome =
  | readonly Finding[]
  | {
      readonly skipped: string;
      /** The check applies but could not test anything, so the run is inconclusive. */
      readonly isUnexercised?: true;
      /** Another property's violation prevented the check. */
      readonly isCutShort?: true;
    };
