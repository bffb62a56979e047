/** The request object that Node.js passes to a binding to get the result through a callback. */
export class FSReqCallback {
  oncomplete: ((error: Error | null, value?: unknown) => void) | null = null;
}

/** The symbol that Node.js passes instead of a request to get the result as a promise. */
export const usePromises: unique symbol = Symbol('fs_use_promises_symbol');

export type Answer = (error: unknown, value?: unknown) => void;

/**
 * Finds the request among a binding's arguments. Returns the function that completes it and the
 * binding's return value, or null if the call is synchronous.
 */
export function askedBy(
  given: readonly unknown[],
): { readonly answer: Answer; readonly returned: unknown } | null {
  if (given.includes(usePromises)) {
    const { promise, resolve, reject } = withResolvers();
    const answer: Answer = (error, value) => {
      if (error === null) resolve(value);
      else reject(error);
    };
    return { answer, returned: promise };
  }
  const request = given.find((one) => one instanceof FSReqCallback);
  if (request === undefined) return null;
  const answer: Answer = (error, value) => {
    if (error !== null) request.oncomplete?.(error as Error);
    else if (value === undefined) request.oncomplete?.(null);
    else request.oncomplete?.(null, value);
  };
  return { answer, returned: undefined };
}

/** A polyfill for `Promise.withResolvers`, which Node.js 20 lacks. */
function withResolvers(): {
  readonly promise: Promise<unknown>;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: unknown) => void;
} {
  const made: { resolve?: (value: unknown) => void; reject?: (error: unknown) => void } = {};
  const promise = new Promise((resolve, reject) => {
    made.resolve = resolve;
    made.reject = reject;
  });
  return { promise, resolve: made.resolve!, reject: made.reject! };
}
