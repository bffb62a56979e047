// Overview: Validates the simulator statistically. Each check compares the mean of seeded
// measurements with a formula, for example from queueing theory.

/** A quantity that a formula predicts and a simulation can measure. */
export interface TheoryCheck {
  /** A description, such as `M/M/1 at 80% utilization: mean response time`. */
  readonly what: string;
  readonly unit: 'ms' | 'share';
  readonly theory: number;
  /** The formula or the source of the theoretical value. */
  readonly formula: string;
  /** Takes one independent sample. */
  readonly measure: (seed: string) => number;
}

export interface CheckedTheory extends TheoryCheck {
  readonly measured: number;
  readonly standardError: number;
  /**
   * True if the measurement is within three standard errors or 1% of theory. The 1% allows for
   * whole-microsecond times and table-based distributions.
   */
  readonly holds: boolean;
}

const MAX_STANDARD_ERRORS = 3;
const MIN_TOLERANCE = 0.01;

/** Takes `samples` measurements with different seeds and compares their mean with theory. */
export function checkTheory(check: TheoryCheck, samples: number): CheckedTheory {
  const values = Array.from({ length: samples }, (_, index) => check.measure(`theory-${index}`));
  const measured = mean(values);
  const variance = mean(values.map((value) => (value - measured) ** 2));
  const standardError = Math.sqrt(variance / (samples - 1));
  const allowed = Math.max(MAX_STANDARD_ERRORS * standardError, check.theory * MIN_TOLERANCE);
  const holds = Math.abs(measured - check.theory) <= allowed;
  return { ...check, measured, standardError, holds };
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
