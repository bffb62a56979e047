import type { NodeId } from '../../../sim/index.ts';
import type { Change } from '../common/bank.ts';

export type SagaOutcome = 'committed' | 'compensated';

/** One local transaction of a saga and the service that runs it. */
export interface Step {
  readonly node: NodeId;
  readonly changes: readonly Change[];
}

export type CoordinatorRecord =
  | {
      /** Describes the whole saga. It is written before the first action is sent. */
      readonly kind: 'began';
      readonly gid: string;
      readonly request: string;
      readonly steps: readonly Step[];
    }
  /** Step `failed` and all later ones have no effect. The earlier ones must be compensated. */
  | {
      readonly kind: 'failed';
      readonly gid: string;
      readonly failed: number;
      readonly timedOut?: true;
    }
  /** All debits have succeeded, so the global timeout no longer applies. */
  | { readonly kind: 'pivoted'; readonly gid: string }
  /** In AT mode, the rows of a step hold global locks. */
  | { readonly kind: 'locked'; readonly gid: string; readonly step: number }
  | { readonly kind: SagaOutcome; readonly gid: string };

/** A service's local transaction, which contains the step's fence row and its effect. */
export interface ServiceRecord {
  readonly kind: StepState;
  readonly key: string;
  readonly changes: readonly Change[];
  /** The undo log in AT mode, otherwise empty. */
  readonly images: readonly Image[];
}

/** A row's amount before and after a step. */
export interface Image {
  readonly account: string;
  readonly before: number;
  readonly after: number;
}

export type StepState = 'acted' | 'refused' | 'compensated';

/** Returns the key that identifies a step in fence tables and logs. */
export function stepKey(gid: string, step: number): string {
  return `${gid}#${step}`;
}

/** The inverse of {@link stepKey}. */
export function getSagaId(key: string): string {
  return key.slice(0, key.lastIndexOf('#'));
}
