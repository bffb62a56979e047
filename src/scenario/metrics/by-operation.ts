import { memoryOf } from '../../checker/consistency/causal/memory-of-history.ts';
import {
  measuredReads,
  type MeasuredRead,
} from '../../checker/consistency/convergence/stale-reads.ts';
import type { History } from '../../history/history.ts';
import type { DividedSpan } from '../../sim/network/sides.ts';
import { clientRequests, isRead, type ClientRequest, type Ending } from './request.ts';
import type { StoreRun } from './store-run.ts';

/** The data types whose reads and writes are measured. */
export function isStoreModel(model: string | null): boolean {
  return model === 'register' || model === 'cas-register' || model === 'kv';
}

/** Every read whose writer is known. A compare-and-set reads, too, and answers no question: it is left out. */
export function readsOf(history: History): MeasuredRead[] {
  const reading = memoryOf(history);
  if (reading.kind !== 'memory') return [];
  return [...measuredReads(history, reading.memory)].filter(({ read }) => isRead(history, read));
}

/** Of a partition, a side of its own for every request: the larger one, or any other. */
export type RequestSide = 'larger' | 'smaller';

/** Where a request went that was asked while the servers were divided; null: nobody knows. */
export function sideOfRequest(
  { process, index }: Pick<ClientRequest, 'process' | 'index'>,
  { sides }: DividedSpan,
  { nodeOf, partners }: Pick<StoreRun, 'nodeOf' | 'partners'>,
): RequestSide | null {
  const own = sides[nodeOf(process)];
  // Who reaches both sides is served by one of them.
  const side = own === 'both' ? sides[partners[index] ?? -1] : own;
  return side === 'larger' || side === 'smaller' ? side : null;
}

/** What became of a request that was asked while the servers were divided. */
export interface DividedRequest {
  readonly side: RequestSide;
  /** By the end of the partition. */
  readonly ending: Ending;
}

/** By operation: the requests that were asked while the servers were divided. */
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
