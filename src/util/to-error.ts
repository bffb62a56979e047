/**
 * Like `instanceof Error`, but also true for an error from another realm. Jest runs tests in a VM
 * context, where the errors of `node:assert` and other built-in modules fail `instanceof`.
 */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === '[object Error]';
}

/** Returns a thrown value as an error, wrapping it if necessary. */
export function toError(thrown: unknown): Error {
  return isError(thrown) ? thrown : new Error(String(thrown));
}
