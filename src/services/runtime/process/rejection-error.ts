/**
 * Returns the uncaught exception that Node.js raises for an unhandled rejection. It wraps a reason
 * that has no stack, so a listener always receives an object.
 */
export function toRejectionError(reason: unknown): unknown {
  if (typeof reason === 'object' && reason !== null && Object.hasOwn(reason, 'stack'))
    return reason;
  const message =
    'This error originated either by throwing inside of an async function without a catch block, or by rejecting a promise which was not handled with .catch(). ' +
    `The promise rejected with the reason "${describeReason(reason)}".`;
  return Object.assign(new Error(message), {
    code: 'ERR_UNHANDLED_REJECTION',
    name: 'UnhandledPromiseRejection',
  });
}

/** Like V8, this does not call the object's own `toString`. */
function describeReason(reason: unknown): string {
  if (typeof reason === 'function') return Function.prototype.toString.call(reason);
  if (typeof reason !== 'object' || reason === null) return String(reason);
  if (Error.isError(reason)) return Error.prototype.toString.call(reason);
  const name = (reason.constructor as { readonly name?: string } | undefined)?.name;
  return reason.toString === Object.prototype.toString && name
    ? `#<${name}>`
    : Object.prototype.toString.call(reason);
}
