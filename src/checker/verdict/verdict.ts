import type { Anomaly, Fact } from './fact.ts';
import type { VacuousCause } from './untested.ts';
import type { Finding } from '../workloads/workload.ts';
import type { ZoneViolation } from '../linearizability/zones/zone-check.ts';

/** Why a judgement stopped without an answer. All numbers are reproducible: budgets are work and bytes, never time. */
export interface Inconclusive {
  /** The object (key) that was not decided. */
  readonly object: string | undefined;
  /** So many of its completed operations, from the first, were proven to linearize. */
  readonly provenOperations: number;
  readonly operations: number;
  /** What ran out. */
  readonly resource: 'configurations' | 'bytes';
  readonly spent: number;
  /** What made it explode: operations open at once, crashed operations before, and configurations kept. */
  readonly open: number;
  readonly crashed: number;
  readonly configurations: number;
  readonly advice: string;
}

/** Enough to check the verdict again, without searching cleverly; see `test/checker/oracle/verify-verdict.ts`. */
export type Certificate =
  | {
      readonly kind: 'order';
      /** Per object, the operations in an order that explains every answer. */
      readonly orders: readonly (readonly number[])[];
    }
  | {
      readonly kind: 'core';
      readonly core: readonly number[];
      /** Nothing before the first operation of the core matters. */
      readonly anyStart: boolean;
      /** Present when the history had to be cut: whatever was invoked before this position, and completed no later than the core, is taken as recorded. */
      readonly settledBefore?: number | undefined;
    };

/** The result of `check()`, with the evidence for a violation. */
export interface Verdict {
  readonly verdict: 'holds' | 'violated' | 'inconclusive';
  readonly consistency: string;
  readonly model: string;
  /** Which procedures judged it, and why those. */
  readonly procedure: string;
  /** How many operations the history has. */
  readonly operations: number;
  /**
   * Indices of the operations that cannot all have happened as recorded; empty unless violated. 1-minimal if `coreIsMinimal`
   * (given everything before the certificate's `settledBefore`, when it has one).
   */
  readonly core: readonly number[];
  readonly coreIsMinimal: boolean;
  /** Writers of values that the core reads, for the picture: not needed for the contradiction. */
  readonly context: readonly number[];
  /** The object (key) at fault. */
  readonly object: string | undefined;
  /** What went wrong, when something did: its kind is what to compare, whatever the sentence says. */
  readonly anomaly?: Anomaly;
  /** Why the operations of the core cannot all have happened as recorded. */
  readonly reasons?: readonly Fact[];
  /** A few lines for people: the anomaly, the operations and the reasons in words. */
  readonly explanation: string;
  /** The anomaly in one sentence. */
  readonly summary: string;
  /** Present when violated, and when a witness was asked for. */
  readonly certificate: Certificate | undefined;
  readonly inconclusive: Inconclusive | undefined;
  /** Configurations that the searches generated, for the answer and for the core: the measure of work. */
  readonly work: number;
  readonly zone: ZoneViolation | undefined;
  /** Of `holds`: why it says nothing, since no answer could have been wrong. Absent: something was put to the test. */
  readonly vacuous?: string;
  /** Present with `vacuous`: the reason as a value that programs can compare. */
  readonly vacuousCause?: VacuousCause;
  /** How the model was told when none was named: one sentence each. */
  readonly evidence?: readonly string[];
  /** Of a workload with rules of its own: everything found, the first {@link MOST_FINDINGS}. */
  readonly findings?: readonly Finding[];
  /** How many findings there are, by kind. */
  readonly counts?: Readonly<Record<string, number>>;
  /** What is no violation, and worth knowing. */
  readonly notes?: readonly string[];
}
