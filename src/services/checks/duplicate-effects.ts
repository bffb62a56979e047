import type { SideEffect } from '../servers/index.ts';
import type { NodeId, Trace, TraceRow } from '../../sim/index.ts';

/** Two executions of a request, and the single client action that caused both. */
export interface DuplicateEffect {
  readonly first: SideEffect;
  readonly second: SideEffect;
  readonly cause: TraceRow;
}

/**
 * Finds each request that was executed twice because it was retried after its response was lost. Both
 * executions must stem from one client action. A repeat is not reported if the first response
 * arrived (it is then deliberate), or if both requests have the same idempotency key.
 * @param field The field in which a retry must equal the first request.
 */
export function* findDuplicateEffects(
  effects: readonly SideEffect[],
  field: 'identity' | 'target',
  trace: Trace,
  isClient: (node: NodeId) => boolean,
): Generator<DuplicateEffect> {
  const lost = new Map<string, SideEffect>();
  for (const effect of effects) {
    const first = lost.get(effect[field]);
    const { idempotencyKey: key } = effect;
    if (first !== undefined && (key === null || key !== first.idempotencyKey)) {
      const cause = findClientCause(first, trace, isClient);
      if (cause >= 0 && cause === findClientCause(effect, trace, isClient))
        yield { first, second: effect, cause: trace.row(cause) };
    }
    if (effect.isResponseLost) lost.set(effect[field], effect);
  }
}

/**
 * Follows the causes of a request back to a client, and returns that trace row. Returns -1 if no
 * client caused it, or if the run kept no trace.
 */
function findClientCause(
  { event }: SideEffect,
  trace: Trace,
  isClient: (node: NodeId) => boolean,
): number {
  if (trace.keptRows() === 0) return -1;
  for (let index = trace.firstRowOf(event); index >= 0;) {
    const row = trace.row(index);
    // The row of a fault has no node. Its own cause is the request that triggered it.
    if (row.node >= 0 && isClient(row.node)) return index;
    index = row.cause;
  }
  return -1;
}
