import type { Anomaly as StatedAnomaly, Fact } from '../../verdict/fact.ts';
import type { Anomaly } from '../../transactions/anomaly.ts';
import type { VacuousCause } from '../../verdict/untested.ts';
import type { Consistency } from './consistency.ts';

/**
 * The verdict on one consistency model. Members that `Verdict` also has mean the same. `not judged`
 * means that the model does not apply to the history, not that it holds.
 */
export interface ModelVerdict {
  readonly verdict: 'holds' | 'violated' | 'inconclusive' | 'not judged';
  readonly consistency: Consistency;
  /** The data type: a model's name, `list-append`, `rw-register`. */
  readonly model: string;
  readonly procedure: string;
  /** How many operations the history has. */
  readonly operations: number;
  /** Indices of the operations that cannot all have happened as recorded; empty unless violated. */
  readonly core: readonly number[];
  /** Whether every operation of the core is needed. */
  readonly coreIsMinimal: boolean;
  /** What went wrong, as data; undefined unless violated. */
  readonly anomaly: StatedAnomaly | undefined;
  readonly reasons: readonly Fact[];
  /** One sentence. */
  readonly summary: string;
  /** Why, step by step, each line naming operations by `#index`. */
  readonly because: readonly string[];
  /** The summary, the operations of the core and the because-lines, for people. */
  readonly explanation: string;
  /** Why there is no verdict: of `inconclusive` and `not judged`. */
  readonly reason: string | undefined;
  /** Transactions only: what was found, by name. */
  readonly anomalies: readonly Anomaly[];
  /** `holds` of sequential consistency: the operations in an order that explains every answer. */
  readonly order: readonly number[] | undefined;
  /** Of `holds`: why it says nothing, since no answer could have been wrong. Absent: something was put to the test. */
  readonly vacuous?: string;
  /** Present with `vacuous`: the reason as a value that programs can compare. */
  readonly vacuousCause?: VacuousCause;
  /** Caveats that do not change the verdict. */
  readonly notes?: readonly string[];
  /** What was taken for granted to read the history; absent: nothing. */
  readonly evidence?: readonly string[];
}
