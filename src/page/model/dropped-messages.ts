import {
  getFaultDefinition,
  Kind,
  mayHaveDropped,
  type FaultBegun,
  type LostMessage,
} from '../../sim/index.ts';
import type { FaultData } from '../../report/html/report-data.ts';
import type { RunModel } from './run-model.ts';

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
