import { memoryOf } from '../../checker/consistency/causal/memory-of-history.ts';
import {
  measuredReads,
  type MeasuredRead,
} from '../../checker/consistency/convergence/stale-reads.ts';
import type { History } from '../../history/history.ts';
import type { DividedSpan } from '../../sim/network/sides.ts';
import { clientRequests, isRead, type ClientRequest, type Ending } from './request.ts';
import type { StoreRun } from './store-run.ts';

/** Returns true for the models whose reads and writes have store metrics. */
export function isStoreModel(model: string | null): boolean {
  return model === 'register' || model === 'cas-register' || model === 'kv';
}

/**
 * Returns the reads whose writer is known. Compare-and-set operations also read, but are excluded.
 */
export function readsOf(history: History): MeasuredRead[] {
  const reading = memoryOf(history);
  if (reading.kind !== 'memory') return [];
  return [...measuredReads(history, reading.memory)].filter(({ read }) => isRead(history, read));
}

/** The side of a partition that a request went to: the one with the most servers, or any other. */
export type RequestSide = 'larger' | 'smaller';

/** Returns the side of the partition that handled a request, or null if that is unknown. */
export function sideOfRequest(
  { process, index }: Pick<ClientRequest, 'process' | 'index'>,
  { sides }: DividedSpan,
  { nodeOf, partners }: Pick<StoreRun, 'nodeOf' | 'partners'>,
): RequestSide | null {
  const own = sides[nodeOf(process)];
  // A client that reaches both sides counts for the side of the server that it last talked to.
  const side = own === 'both' ? sides[partners[index] ?? -1] : own;
  return side === 'larger' || side === 'smaller' ? side : null;
}

/** The result of a request that was sent during a partition. */
export interface DividedRequest {
  readonly side: RequestSide;
  /** The request's outcome as of the end of the partition. */
  readonly ending: Ending;
}

/** Returns the requests that were sent during a partition, by operation index. */
export function dividedRequests(run: StoreRun): ReadonlyMap<number, DividedRequest> {
  const found = new Map<number, DividedRequest>();
  for (const request of clientRequests(run.history, run.askedUntilUs, run.clientDied)) {
    const { index, askedUs, endedUs, ending } = request;
    const span = run.divided.find(({ startUs, endUs }) => askedUs >= startUs && askedUs < endUs);
    const side = span === undefined ? null : sideOfRequest(request, span, run);
    if (span === undefined || side === null) continue;
    found.set(index, { side, ending: endedUs <= span.endUs ? ending : 'unanswered' });
  }
  return found;
}
