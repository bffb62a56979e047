// What is true of a run at one time.

import { getFaultDefinition, Kind } from '../../../sim/index.ts';
import { countLeading, getOrCreate, groupBy } from '../../../util/index.ts';
import type { FaultData } from '../../html/report-data.ts';
import type { RunModel } from '../model/run-model.ts';

/** A message between its sending and its arrival or loss. */
export interface Flight {
  /** The row in which it was sent. */
  readonly row: number;
  readonly from: number;
  readonly to: number;
  readonly startUs: number;
  readonly endUs: number;
  readonly isLost: boolean;
}

const KEY_KINDS: readonly number[] = [
  Kind.MARK,
  Kind.FAULT_START,
  Kind.FAULT_END,
  Kind.INVOKE,
  Kind.COMPLETE,
];
const indexes = new WeakMap<
  RunModel,
  { readonly flights: readonly Flight[]; readonly keyRows: readonly number[] }
>();

function getIndex(model: RunModel): NonNullable<ReturnType<typeof indexes.get>> {
  return getOrCreate(indexes, model, () => {
    const { kind, node, peer } = model.data.rows;
    const rows = [...kind.keys()];
    const flights = rows
      .filter((row) => kind[row] === Kind.SEND)
      .map((row) => {
        const [startUs, outcome] = [model.timeUs(row), model.outcomeRow[row]!];
        const endUs = outcome < 0 ? model.endUs + model.typicalLatencyUs : model.timeUs(outcome);
        const isLost = kind[outcome] === Kind.DROP;
        // The network drops most messages as they are sent, which would leave nothing to see.
        return {
          row,
          from: node[row]!,
          to: peer[row]!,
          startUs,
          endUs: isLost && endUs === startUs ? startUs + model.typicalLatencyUs : endUs,
          isLost,
        };
      });
    return { flights, keyRows: rows.filter((row) => KEY_KINDS.includes(kind[row]!)) };
  });
}

/** Returns the last row at or before a time. */
export function findRowAt(model: RunModel, timeUs: number): number {
  return Math.max(0, model.firstAt(Math.floor(timeUs) + 1) - 1);
}

export function listFlights(model: RunModel, timeUs: number): Flight[] {
  return getIndex(model).flights.filter(
    ({ startUs, endUs }) => startUs <= timeUs && timeUs < endUs,
  );
}

/** Returns the rows of the last marks, faults, requests and results up to a time, and of the next. */
export function findKeyRows(
  model: RunModel,
  timeUs: number,
  count: number,
): { readonly last: readonly number[]; readonly next: number | undefined } {
  const { keyRows } = getIndex(model);
  const end = countLeading(keyRows, (row) => model.timeUs(row) <= timeUs);
  return { last: keyRows.slice(Math.max(0, end - count), end), next: keyRows[end] };
}

function listActiveFaults(model: RunModel, timeUs: number): FaultData[] {
  return model.data.head.faults.filter(
    ({ startUs, endUs }) => startUs !== null && startUs <= timeUs && timeUs < (endUs ?? Infinity),
  );
}

/** Returns the faults that cut links. */
export function listCuts(model: RunModel, timeUs: number): FaultData[] {
  return listActiveFaults(model, timeUs).filter(
    ({ kind }) => getFaultDefinition(kind).on === 'links',
  );
}

/** Returns the faults that keep a node down or paused. */
export function listHolds(model: RunModel, timeUs: number, node: number): FaultData[] {
  return listActiveFaults(model, timeUs).filter(
    ({ kind, targets }) =>
      targets.includes(node) && (kind === 'pause' || getFaultDefinition(kind).takesDown === true),
  );
}

/**
 * Returns the areas into which cut links divide the nodes: the nodes of one area have lost the same
 * links. The nodes that have lost none are in no area.
 */
export function listAreas(model: RunModel, timeUs: number): number[][] {
  const links = listCuts(model, timeUs).flatMap((fault) => fault.links);
  const nodes = [...new Set(links.flat())].sort((a, b) => a - b);
  const listLost = (node: number): string => {
    const ends = new Set(links.filter((link) => link.includes(node)).flat());
    return nodes.filter((other) => other !== node && ends.has(other)).join();
  };
  return [...groupBy(nodes, listLost).values()];
}
