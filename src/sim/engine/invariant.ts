/**
 * Whether the simulator checks its own data structures. The test configurations set the variable,
 * and child processes and threads inherit it.
 */
export const CHECK_INVARIANTS = process.env['SPLITBRAIN_CHECK_INVARIANTS'] === '1';

/** Call this under `if (CHECK_INVARIANTS)`, so that normal runs do not evaluate the condition. */
export function invariant(holds: boolean, formula: string): void {
  if (!holds) throw new Error(`Internal invariant violated (a bug in splitbrain): ${formula}`);
}
