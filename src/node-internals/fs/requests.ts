/** What Node's own code hands to a call that is to be answered later, by a callback. */
export class FSReqCallback {
  oncomplete: ((error: Error | null, value?: unknown) => void) | null = null;
}

/** In the same place: the answer is to be a promise. */
export const usePromises: unique symbol = Symbol('fs_use_promises_symbol');

export type Answer = (error: unknown, value?: unknown) => void;

/** How an asynchronous call is answered, and what it returns at once; null: the call is synchronous. */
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

/** `Promise.withResolvers` is not in Node 20. */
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
