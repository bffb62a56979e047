import { toStatedLiveness } from './stated-liveness.ts';

/**
 * Makes a change of a top-level key mean the same for the stored form of a scenario as for what
 * the user wrote. Modifies the document, and returns the value to set.
 */
export function prepareStoredChange(
  document: Record<string, unknown>,
  key: string,
  value: unknown,
): unknown {
  // The profile was written under `faults`, so it is replaced with them.
  if (key === 'faults') delete document['nemesis'];
  return key === 'liveness' && document['workload'] === undefined ? toStatedLiveness(value) : value;
}
