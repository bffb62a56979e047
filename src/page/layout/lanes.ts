// Overview: Geometry for the report's diagrams, independent of the DOM. This file stacks one lane
// per node, `axis.ts` maps time to horizontal positions, `fault-rows.ts` packs fault labels into
// rows by greedy interval partitioning, `place-labels.ts` decides which labels fit, and
// `circle.ts` lays out dependency cycles.

import type { NodeData } from '../../report/html/report-data.ts';
import type { Fold } from '../model/lane-folds.ts';

/** The horizontal band of one node, in CSS pixels from the top of the diagram. */
export interface Lane {
  /** For a folded lane, its first node. */
  readonly node: number;
  readonly fold: Fold | null;
  readonly top: number;
  readonly height: number;
  /** The y coordinate of the lifeline, where message arrows start and end. */
  readonly lineY: number;
  /** The bar that shows the node's state, or a client's operations. */
  readonly barTop: number;
  readonly barHeight: number;
}

export interface LaneLayout {
  readonly lanes: readonly Lane[];
  /** Lanes by node id. Hidden nodes have none, and folded nodes share one. */
  readonly byNode: readonly (Lane | undefined)[];
  /** Top of the row of key event flags, or null if there are none. */
  readonly flagTop: number | null;
  /** Top of the fault labels above the lanes. */
  readonly faultTop: number;
  readonly faultRows: number;
  /** Top of the row that counts repeated messages, or null if all messages are drawn. */
  readonly repeatRowTop: number | null;
  readonly axisTop: number;
  readonly height: number;
}

export const FAULT_ROW_HEIGHT = 16;
export const REPEAT_ROW_HEIGHT = 18;
const FLAG_ROW_HEIGHT = 18;
const AXIS_HEIGHT = 22;
const MIN_LANE = 34;
const MAX_LANE = 76;
const BAR_HEIGHT = 15;
const TOP = 4;

/**
 * Stacks the lanes, clients first, to fill the available height. If they do not fit, the diagram
 * grows.
 */
export function layOutLanes(
  nodes: readonly NodeData[],
  hidden: ReadonlySet<number>,
  faultRows: number,
  availableHeight: number,
  hasRepeatRow = false,
  hasFlags = false,
  folds: readonly Fold[] = [],
): LaneLayout {
  const foldOf = new Map(folds.flatMap((fold) => fold.nodes.map((node) => [node, fold] as const)));
  const rank = (node: number): number => rankLane(nodes[node]!, foldOf.get(node));
  const order = nodes
    .map((_, node) => node)
    .filter((node) => !hidden.has(node) && (foldOf.get(node)?.nodes[0] ?? node) === node)
    .sort((a, b) => rank(a) - rank(b) || a - b);
  const faultTop = TOP + (hasFlags ? FLAG_ROW_HEIGHT : 0);
  const lanesTop = faultTop + faultRows * FAULT_ROW_HEIGHT + (faultRows > 0 ? 4 : 0);
  const quietHeight = hasRepeatRow ? REPEAT_ROW_HEIGHT : 0;
  const lanesHeight = availableHeight - lanesTop - AXIS_HEIGHT - quietHeight;
  const height = Math.floor(
    Math.min(MAX_LANE, Math.max(MIN_LANE, lanesHeight / Math.max(1, order.length))),
  );
  const lanes = order.map((node, index): Lane => {
    const top = lanesTop + index * height;
    const barTop = top + 4;
    return {
      node,
      fold: foldOf.get(node) ?? null,
      top,
      height,
      barTop,
      barHeight: BAR_HEIGHT,
      lineY: Math.round(barTop + BAR_HEIGHT + (height - BAR_HEIGHT - 8) / 2) + 1,
    };
  });
  const byNode: (Lane | undefined)[] = nodes.map(() => undefined);
  for (const lane of lanes) for (const node of lane.fold?.nodes ?? [lane.node]) byNode[node] = lane;
  const lanesEnd = lanesTop + order.length * height;
  const axisTop = lanesEnd + quietHeight;
  return {
    lanes,
    byNode,
    flagTop: hasFlags ? TOP : null,
    faultTop,
    faultRows,
    repeatRowTop: hasRepeatRow ? lanesEnd : null,
    axisTop,
    height: axisTop + AXIS_HEIGHT,
  };
}

/** Orders the lanes: clients, folded clients, servers, idle nodes. */
function rankLane({ kind }: NodeData, fold: Fold | undefined): number {
  if (fold?.kind === 'idle') return 3;
  if (kind === 'server') return 2;
  return fold === undefined ? 0 : 1;
}

/** Packs intervals into the fewest rows without overlap, and returns the row of each. */
export function packRows(
  intervals: readonly { readonly from: number; readonly to: number }[],
): number[] {
  const ends: number[] = [];
  const order = intervals
    .map((interval, index) => ({ ...interval, index }))
    .sort((a, b) => a.from - b.from || a.index - b.index);
  const rows = intervals.map(() => 0);
  for (const { from, to, index } of order) {
    const free = ends.findIndex((end) => end <= from);
    const row = free < 0 ? ends.length : free;
    ends[row] = to;
    rows[index] = row;
  }
  return rows;
}

/** Returns the lane at a y coordinate, if any. */
export function laneAt({ lanes }: LaneLayout, y: number): Lane | undefined {
  return lanes.find(({ top, height }) => y >= top && y < top + height);
}
