import { canonicalJson } from '../../../history/canonical-json.ts';
import type { NodeId } from '../../../sim/engine/env.ts';
import type { Trace, TraceRow } from '../../../sim/engine/trace.ts';

/** A request that a service of others has worked on. */
export interface DoneRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: unknown;
  readonly route: string | null;
  readonly event: number;
  readonly status: number;
  readonly outcome: 'answered' | 'refused' | 'answer lost';
  /** Whether the client has read the answer by now: a fault may have kept it. */
  readonly isHeard?: () => boolean;
}

/** The same thing done two times, and what a client had asked for once. */
export interface DoneTwice {
  readonly first: DoneRequest;
  readonly second: DoneRequest;
  readonly asked: TraceRow;
}

/** By their definition the others may be asked again. */
const NOT_REPEATABLE = ['POST', 'PATCH'];
const KEYS = ['idempotency-key', 'x-idempotency-key', 'x-request-id'];

/**
 * A request that was repeated because its answer was lost, and done again; both go back to one act of one client. Who asks for the
 * same on purpose has got the first answer, and who says that it is the same has a key for both.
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

/** The act of a client that led to a request, by its row; -1: none did, or the run kept no rows. */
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
