import { Kind } from '../../sim/index.ts';
import { findCause, findEffects } from '../model/causality.ts';
import { listPastFaults, listProvenFaults } from '../model/stated-cause.ts';
import { findTriggeringFault } from '../model/triggering-fault.ts';
import type { OpenRun } from './open-run.ts';

/** Like all cursor moves in this file, returns the row to move to, or -1 if there is none. */
export function nextEvent({ model }: OpenRun, row: number, direction: 1 | -1): number {
  if (row < 0) return direction === 1 ? findFirstNotableRow(model) : -1;
  const at =
    direction === 1 ? (model.lastRowOfEvent[row] ?? row) + 1 : model.findEventStart(row) - 1;
  if (at < 0 || at >= model.count) return -1;
  return direction === 1 ? at : model.findEventStart(at);
}

/**
 * Returns the row to start at when nothing is selected: the scenario's first key event, or else the
 * first fault that had an effect, or else the first request.
 */
function findFirstNotableRow({ count, data }: OpenRun['model']): number {
  const { faults, operations, moments = [] } = data.head;
  if (moments.length > 0) return moments[0]!.row;
  const effective = faults.filter(({ effect }) => effect > 0).map(({ startRow }) => startRow);
  const begun = effective.filter((row) => row >= 0);
  const invoked = operations.map(({ invokeRow }) => invokeRow).filter((row) => row >= 0);
  const rows = begun.length > 0 ? begun : invoked;
  if (rows.length > 0) return rows.reduce((first, row) => Math.min(first, row));
  return count > 0 ? 0 : -1;
}

export function nextOnSameNode({ model }: OpenRun, row: number, direction: 1 | -1): number {
  const { node, kind } = model.data.rows;
  const currentNode = node[row]!;
  for (let at = row + direction; at >= 0 && at < model.count; at += direction)
    if (node[at] === currentNode && kind[at]! < Kind.FIRST_INNER_KIND) return at;
  return -1;
}

export function nextFault({ model }: OpenRun, row: number, direction: 1 | -1): number {
  const edges = model.data.head.faults
    .flatMap(({ startRow, endRow }) => [startRow, endRow])
    .filter((edge) => edge >= 0)
    .sort((a, b) => a - b);
  return direction === 1
    ? (edges.find((edge) => edge > row) ?? -1)
    : (edges.findLast((edge) => edge < row) ?? -1);
}

/**
 * Returns the rows of all violations: the culprit's response and the events that broke invariants.
 */
export function findViolationRows({ model }: OpenRun): number[] {
  const { properties, operations, violationRow } = model.data.head;
  const rows = properties
    .filter(({ verdict }) => verdict === 'violated')
    .flatMap(({ event, operations: core }) => [
      event === null ? -1 : model.rowOfEvent(event),
      ...(core.length === 0 ? [] : [operations[core.at(-1)!]?.completeRow ?? -1]),
    ]);
  return [...new Set([violationRow, ...rows])].filter((row) => row >= 0).sort((a, b) => a - b);
}

export function nextViolation(run: OpenRun, row: number, direction: 1 | -1): number {
  const rows = findViolationRows(run);
  const found = direction === 1 ? rows.find((one) => one > row) : rows.findLast((one) => one < row);
  return found ?? (direction === 1 ? rows[0] : rows.at(-1)) ?? -1;
}

export function nextOfOperation({ model }: OpenRun, row: number, operation: number): number {
  const chosen = model.operation(operation);
  if (chosen === undefined) return -1;
  const { invokeRow, completeRow } = chosen;
  if (row < invokeRow || row >= completeRow) return invokeRow;
  return findNextMessage(model, row, completeRow, chosen.node);
}

function findNextMessage(model: OpenRun['model'], row: number, end: number, node: number): number {
  const { node: nodes, peer, kind } = model.data.rows;
  for (let at = row + 1; at < end; at += 1)
    if (
      (kind[at] === Kind.SEND || kind[at] === Kind.DELIVER) &&
      (nodes[at] === node || peer[at] === node)
    )
      return at;
  return end;
}

export function findCauseRow({ model }: OpenRun, row: number): number {
  return findCause(model, row);
}

export function findEffectRow({ model }: OpenRun, row: number): number {
  return findEffects(model, row, 1)[0] ?? -1;
}

/** Returns the first row of a fault that the violation needs, or else of a fault that led to the row. */
export function findFaultRow({ model }: OpenRun, row: number): number {
  const { head } = model.data;
  const [cause] =
    row === head.violationRow ? [...listProvenFaults(head), ...listPastFaults(head)] : [];
  return (cause ?? findTriggeringFault(model, row))?.startRow ?? -1;
}
