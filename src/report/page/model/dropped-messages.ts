import {
  getFaultDefinition,
  Kind,
  mayHaveDropped,
  type FaultBegun,
  type LostMessage,
} from '../../../sim/index.ts';
import type { FaultData } from '../../html/report-data.ts';
import { computeCausalCone, PAST, findCausalChain } from './causality.ts';
import type { RunModel } from './run-model.ts';

/**
 * Guesses which fault is most closely related to a row. This is for navigation and must never be
 * presented as a cause. Prefers the fault at which the row's chain of events starts, then faults on
 * the node that served the client, then later faults. Returns null if no fault had an effect yet.
 */
export function guessRelatedFault(model: RunModel, row: number): FaultData | null {
  const { faults } = model.data.head;
  const first = findCausalChain(model, row).at(-1);
  const cause = faults.find(({ startRow }) => startRow === first);
  if (cause !== undefined) return findOriginalCrash(faults, cause);
  const began = faults.filter(
    ({ startRow, effect }) => startRow >= 0 && startRow <= row && effect > 0,
  );
  if (began.length === 0) return null;
  const near = findRelatedNodes(model, row);
  const score = ({ targets, endRow, startRow }: FaultData): number => {
    const about = targets.some((node) => near.direct.has(node))
      ? 2
      : targets.some((node) => near.past.has(node))
        ? 1
        : 0;
    const lasts = endRow < 0 || endRow >= near.firstRow ? 1 : 0;
    return (about * 2 + lasts) * model.count + startRow;
  };
  return began.reduce((best, fault) => (score(fault) > score(best) ? fault : best));
}

/**
 * If a crash fault hit a server that was already down, returns the earlier fault that took it down.
 */
function findOriginalCrash(faults: readonly FaultData[], crash: FaultData): FaultData {
  if (crash.effect > 0 || getFaultDefinition(crash.kind).takesDown !== true) return crash;
  const before = faults.findLast(
    ({ kind, targets, effect, startRow, endRow }) =>
      effect > 0 &&
      getFaultDefinition(kind).takesDown === true &&
      targets.some((node) => crash.targets.includes(node)) &&
      startRow <= crash.startRow &&
      (endRow < 0 || endRow >= crash.startRow),
  );
  return before ?? crash;
}

interface RelatedNodes {
  /** The row's node if it is a server, or else the server that last sent it a message. */
  readonly direct: ReadonlySet<number>;
  readonly past: ReadonlySet<number>;
  /**
   * The invocation row of the operation at this row, or the row itself if there is no operation.
   */
  readonly firstRow: number;
}

function findRelatedNodes(model: RunModel, row: number): RelatedNodes {
  const { kind, node, peer } = model.data.rows;
  const operation = model.operation(model.operationOfRow[row]!);
  const firstRow = operation === undefined ? row : operation.invokeRow;
  const direct = new Set<number>();
  const past = new Set<number>();
  const actor = model.getActor(row);
  const isServer = (id: number): boolean => model.data.head.nodes[id]?.kind === 'server';
  if (isServer(actor)) direct.add(actor);
  // Assume that the last server that the waiting client heard from is the one that served it.
  for (let at = row; at >= firstRow && at >= 0 && direct.size === 0; at -= 1)
    if (kind[at] === Kind.DELIVER && node[at] === actor && isServer(peer[at]!))
      direct.add(peer[at]!);
  const grade = computeCausalCone(model, row);
  for (let at = firstRow; at <= row; at += 1)
    if (grade[at] === PAST && node[at]! >= 0) past.add(node[at]!);
  return { direct, past, firstRow };
}

/** Returns the fault that dropped a message: the most recent active fault that applies to it. */
export function findDroppingFault(model: RunModel, row: number): FaultData | null {
  const { kind, node, peer, a } = model.data.rows;
  if (kind[row] !== Kind.DROP) return null;
  const lost = {
    from: node[row]!,
    to: peer[row]!,
    type: (model.payload(row) as { readonly type: string }).type,
    reason: Kind.DROP_REASONS[a[row]!] ?? '',
  };
  const active = model.data.head.faults.filter(
    (fault) =>
      fault.startRow >= 0 &&
      fault.startRow <= row &&
      // A connection stays broken after its fault has ended.
      (fault.endRow < 0 ||
        fault.endRow >= row ||
        getFaultDefinition(fault.kind).on === 'sockets') &&
      couldDrop(model, fault, lost),
  );
  return active.at(-1) ?? null;
}

/** Says why a message was dropped. The trace's own word for a fault on messages is `rule`. */
export function describeDrop(model: RunModel, row: number): string {
  const reason = Kind.DROP_REASONS[model.data.rows.a[row]!] ?? '';
  return reason === 'rule' ? `fault ${findDroppingFault(model, row)?.id ?? ''}`.trim() : reason;
}

function couldDrop(
  model: RunModel,
  { kind, targets, links, startRow }: FaultData,
  lost: LostMessage,
): boolean {
  if (lost.reason === 'node down')
    return getFaultDefinition(kind).takesDown === true && targets.includes(lost.to);
  const { fault } = model.payload(startRow) as Pick<FaultBegun, 'fault'>;
  return mayHaveDropped(fault.action, links, lost);
}
