import type { ViolationMessage, ViolationSubject } from './violation-subject.ts';
import type { NodeId } from '../../sim/index.ts';
import { factText, toFact, type Anomaly, type Fact, type FactOrText } from '../../checker/index.ts';
import { describeExemption, type Exemption } from './exemption.ts';
import type { InvariantViolation, ReportViolation } from './protocol.ts';

/**
 * Creates a violation of an invariant. `message` states what happened, and `evidence` has one fact
 * per line.
 */
export function createViolation(
  invariant: string,
  nodes: readonly NodeId[],
  message: FactOrText,
  evidence: readonly FactOrText[] = [],
): InvariantViolation {
  const { subject, ...text }: ViolationMessage = toFact(message);
  return new LazyViolation(
    invariant,
    nodes,
    { ...text, kind: invariant },
    evidence.map(toFact),
    subject,
  );
}

/** Adds the measurement that explains a violation, if there is one. */
export function withBrokenAssumption(
  exemption: Exemption | null,
  violation: InvariantViolation,
): InvariantViolation {
  if (exemption === null) return violation;
  return Object.assign(violation, { brokenAssumption: describeExemption(exemption), exemption });
}

/** Formats its text lazily, because pending work is listed often and is usually only counted. */
class LazyViolation implements InvariantViolation {
  readonly invariant: string;
  readonly nodes: readonly NodeId[];
  readonly anomaly: Anomaly;
  readonly reasons: readonly Fact[];
  declare readonly subject?: ViolationSubject;

  constructor(
    invariant: string,
    nodes: readonly NodeId[],
    anomaly: Anomaly,
    reasons: readonly Fact[],
    subject: ViolationSubject | undefined,
  ) {
    this.invariant = invariant;
    this.nodes = nodes;
    this.anomaly = anomaly;
    this.reasons = reasons;
    if (subject !== undefined) this.subject = subject;
  }

  get sentence(): string {
    return factText(this.anomaly);
  }

  get because(): readonly string[] {
    return this.reasons.map(factText);
  }
}

/** Reports only the first unexcused violation of each invariant. Later ones usually follow from it. */
export class ViolationReporter {
  readonly #report: ReportViolation;
  readonly #nameOf: (id: NodeId) => string;
  readonly #reported = new Set<string>();

  constructor(report: ReportViolation, nameOf: (id: NodeId) => string) {
    this.#report = report;
    this.#nameOf = nameOf;
  }

  name(id: NodeId): string {
    return this.#nameOf(id);
  }

  /** Reports a violation. Takes the same arguments as {@link createViolation}. */
  violated(
    invariant: string,
    nodes: readonly NodeId[],
    message: FactOrText,
    evidence: readonly FactOrText[] = [],
    exemption: Exemption | null = null,
  ): void {
    if (this.#reported.has(invariant)) return;
    const violation = createViolation(invariant, nodes, message, evidence);
    if (this.#report(withBrokenAssumption(exemption, violation)) !== 'excused')
      this.#reported.add(invariant);
  }
}
