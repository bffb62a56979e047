import type { CallResult, Message, NodeEnv, NodeId, Task } from '../../sim/engine/env.ts';

/** A client's timeouts in µs: for one attempt and for the whole operation. */
export interface Patience {
  readonly attemptTimeoutUs: number;
  readonly operationTimeoutUs: number;
}

/**
 * Sends a request and retries after each attempt timeout, until a response arrives or the operation
 * times out. The request must be idempotent: a read, or a request with an id.
 */
export function* askAgain<M extends Message>(
  env: NodeEnv,
  to: NodeId,
  request: Message,
  { attemptTimeoutUs, operationTimeoutUs }: Patience,
): Task<CallResult<M>> {
  const giveUpUs = env.monotonicUs() + operationTimeoutUs;
  for (;;) {
    const result = yield* env.call<M>(to, request, attemptTimeoutUs);
    if (result.ok || env.monotonicUs() >= giveUpUs) return result;
  }
}

/**
 * Sends an idempotent request and retries while `shouldRetry` returns true. Returns null if it
 * stopped without a response.
 */
export function* askWhile<M extends Message>(
  env: NodeEnv,
  to: NodeId,
  request: Message,
  attemptTimeoutUs: number,
  goesOn: () => boolean,
): Task<M | null> {
  while (goesOn()) {
    const result = yield* env.call<M>(to, request, attemptTimeoutUs);
    if (result.ok) return result.message;
  }
  return null;
}
