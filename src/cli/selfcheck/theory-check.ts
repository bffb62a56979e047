/** A figure that a formula gives, and runs can measure. */
export interface TheoryCheck {
  /** What is measured: `M/M/1, 80 % busy: time in the system`. */
  readonly what: string;
  readonly unit: 'ms' | 'share';
  readonly theory: number;
  /** The formula, or where the value comes from. */
  readonly formula: string;
  /** One independent sample. */
  readonly measure: (seed: string) => number;
}

export interface CheckedTheory extends TheoryCheck {
  readonly measured: number;
  readonly standardError: number;
  /** Within three standard errors; times are whole µs, and quantiles come from a table: 1 % is always allowed. */
  readonly holds: boolean;
}

const THREE = 3;
const ALWAYS_ALLOWED = 0.01;

/** Takes so many samples, each with a seed of its own. */
export function checkTheory(check: TheoryCheck, samples: number): CheckedTheory {
  const values = Array.from({ length: samples }, (_, at) => check.measure(`theory-${at}`));
  const measured = mean(values);
  const variance = mean(values.map((value) => (value - measured) ** 2));
  const standardError = Math.sqrt(variance / (samples - 1));
  const allowed = Math.max(THREE * standardError, check.theory * ALWAYS_ALLOWED);
  const holds = Math.abs(measured - check.theory) <= allowed;
  return { ...check, measured, standardError, holds };
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
