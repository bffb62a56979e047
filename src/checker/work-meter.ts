// One check makes many searches, each with a budget of its own: for the verdict, for weaker levels
// and for the minimal counterexample. The meter adds them up for a caller that makes many checks.

/** Counts search states. It is the same on every machine. */
export interface WorkMeter {
  spent: number;
  readonly limit: number;
}

// eslint-disable-next-line determinism/no-module-state -- set only during withWorkMeter()
let current: WorkMeter | null = null;

/** @throws RangeError if the checks in `action` exceed the meter's limit. */
export function withWorkMeter<Result>(meter: WorkMeter, action: () => Result): Result {
  const outer = current;
  current = meter;
  try {
    return action();
  } finally {
    current = outer;
  }
}

export function countSearchState(): void {
  if (current !== null && ++current.spent > current.limit)
    throw new RangeError(`the checks needed more than ${current.limit} search states`);
}
