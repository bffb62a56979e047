import { canonicalJson } from '../../../history/canonical-json.ts';
import type { NodeId } from '../../../sim/engine/env.ts';
import type { Trace, TraceRow } from '../../../sim/engine/trace.ts';

/** A request that an HTTP stub has handled. */
export interface DoneRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: unknown;
  readonly route: string | null;
  readonly event: number;
  readonly status: number;
  readonly outcome: 'answered' | 'refused' | 'answer lost';
  /** Returns whether the caller has read the response. A fault may have blocked it. */
  readonly isHeard?: () => boolean;
}

/** Two executions of the same request, and the single client action that caused both. */
export interface DoneTwice {
  readonly first: DoneRequest;
  readonly second: DoneRequest;
  readonly asked: TraceRow;
}

/** The methods that are not idempotent. HTTP allows all others to be retried. */
const NOT_REPEATABLE = ['POST', 'PATCH'];
const KEYS = ['idempotency-key', 'x-idempotency-key', 'x-request-id'];

/**
 * Finds a request that was executed twice because it was retried after its response was lost. Both
 * executions must stem from one client action. A repeat is not reported if the first response
 * arrived (it is then deliberate), or if both requests have the same idempotency key.
 */
export function doneTwice(
  requests: readonly DoneRequest[],
  trace: Trace,
  isClient: (node: NodeId) => boolean,
): DoneTwice | null {
  const lost = new Map<string, DoneRequest>();
  for (const request of requests) {
    if (!NOT_REPEATABLE.includes(request.method) || request.outcome === 'refused') continue;
    if (request.route === null || request.status >= 400) continue;
    const what = `${request.method} ${request.path} ${canonicalJson(request.body)}`;
    const first = lost.get(what);
    if (first !== undefined && !hasSameKey(first, request)) {
      const asked = askedBy(first, trace, isClient);
      if (asked >= 0 && asked === askedBy(request, trace, isClient))
        return { first, second: request, asked: trace.row(asked) };
    }
    if (request.outcome === 'answer lost' || request.isHeard?.() === false) lost.set(what, request);
  }
  return null;
}

function hasSameKey(a: DoneRequest, b: DoneRequest): boolean {
  return KEYS.some((key) => a.headers[key] !== undefined && a.headers[key] === b.headers[key]);
}

/**
 * Follows the causes of a request back to a client, and returns that trace row. Returns -1 if no
 * client caused it, or if the run kept no trace.
 */
function askedBy(
  { event }: DoneRequest,
  trace: Trace,
  isClient: (node: NodeId) => boolean,
): number {
  if (trace.keptRows() === 0) return -1;
  for (let index = trace.firstRowOf(event); index >= 0;) {
    const row = trace.row(index);
    if (isClient(row.node)) return index;
    index = row.cause;
  }
  return -1;
}
