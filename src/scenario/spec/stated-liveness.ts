/**
 * The document of a simulation stores its default bound as this text, which does not ask for a
 * check of the clients.
 */
export const DEFAULT_LIVENESS = '10s';

/** Converts a bound that the user wrote, so that it differs from the stored default. */
export function toStatedLiveness<Value>(value: Value): Value | { within: string } {
  return value === DEFAULT_LIVENESS ? { within: DEFAULT_LIVENESS } : value;
}
