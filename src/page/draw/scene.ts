import type { Axis } from '../layout/axis.ts';
import { assignFaultRows, type FaultRows } from '../layout/fault-rows.ts';
import { layOutLanes, type Lane, type LaneLayout } from '../layout/lanes.ts';
import type { ViewState } from '../app/state.ts';
import type { OpenRun } from '../app/open-run.ts';
import { LaneFolder } from '../model/lane-folds.ts';
import { findOutages, type Outage } from '../model/outages.ts';
import { OperationIndex } from '../model/operation-index.ts';
import type { RunModel } from '../model/run-model.ts';
import type { Segment } from '../model/states.ts';
import { Kind } from '../../sim/index.ts';
import type { Palette } from './palette.ts';

/** The inputs for drawing one frame of the diagram. Coordinates are CSS pixels. */
export interface Scene {
  readonly run: OpenRun;
  readonly model: RunModel;
  readonly state: ViewState;
  readonly staticLayout: StaticLayout;
  /** The label row of each fault, or -1 for a fault that never started. */
  readonly faultRows: readonly number[];
  readonly axis: Axis;
  readonly layout: LaneLayout;
  readonly palette: Palette;
  /** Left edge of the plot area. Node names are drawn to the left of it. */
  readonly left: number;
  readonly width: number;
  readonly canvasWidth: number;
  /** The visible rows are `firstRow <= row < endRow`. */
  readonly firstRow: number;
  readonly endRow: number;
  /**
   * For each row, 1 if it is a repeated message without an arrow. Null if all messages are drawn.
   */
  readonly repeated: Uint8Array | null;
  readonly x: (position: number) => number;
}

/** Drawing data that does not depend on the visible range. It is computed once per run. */
export interface StaticLayout {
  readonly segments: readonly (readonly Segment[])[];
  readonly episodes: readonly Outage[];
  /** Assigns faults to label rows for a plot area of the given width. */
  readonly faultRows: (widthPx: number) => FaultRows;
  /** Send rows of messages so slow that both ends of the arrow may be outside the view. */
  readonly slowSends: readonly number[];
  readonly operations: OperationIndex;
  readonly folder: LaneFolder;
  /** For each clock point, the time of the next point of the same node. */
  readonly clockEnds: readonly number[];
}

/**
 * Returns the width of the column of node names, which the diagram and the metrics charts share.
 */
export function measureNameColumn(names: readonly string[]): number {
  const longest = Math.max(0, ...names.map((name) => name.length));
  return Math.min(112, Math.max(64, 14 + longest * 7.5));
}

/**
 * An epsilon below any distance between axis positions, so that rows exactly at the edge are
 * visible.
 */
const EPSILON = 1e-3;
const RIGHT_MARGIN = 14;

export function buildStaticLayout(run: OpenRun): StaticLayout {
  const { model, states } = run;
  const segments = model.names.map((_, node) => states.segments(node));
  return {
    segments,
    folder: new LaneFolder(model, segments),
    episodes: findOutages(model),
    faultRows: memoizeFaultRows(model),
    slowSends: findSlowSends(model),
    operations: new OperationIndex(model.data.head.operations),
    clockEnds: findClockEnds(model),
  };
}

/** Caches the layout for the last width, which does not change during panning and zooming. */
function memoizeFaultRows({ endUs, data: { head } }: RunModel): StaticLayout['faultRows'] {
  let last: { readonly widthPx: number; readonly rows: FaultRows } | null = null;
  return (widthPx) => {
    if (last?.widthPx !== widthPx)
      last = { widthPx, rows: assignFaultRows(head.faults, endUs, widthPx) };
    return last.rows;
  };
}

function findClockEnds({ names, endUs, data: { head } }: RunModel): number[] {
  const next = names.map(() => endUs);
  return head.clocks
    .toReversed()
    .map(({ node, timeUs }) => {
      const end = next[node]!;
      next[node] = timeUs;
      return end;
    })
    .reverse();
}

function findSlowSends(model: RunModel): number[] {
  const { kind, timeUs } = model.data.rows;
  const found: number[] = [];
  for (let row = 0; row < model.count; row += 1) {
    if (kind[row] !== Kind.SEND) continue;
    const end = model.outcomeRow[row]!;
    if (end < 0 || timeUs[end]! - timeUs[row]! > model.slowUs) found.push(row);
  }
  return found;
}

export function buildScene(
  run: OpenRun,
  state: ViewState,
  staticLayout: StaticLayout,
  size: { readonly width: number; readonly height: number },
  palette: Palette,
): Scene {
  const { model } = run;
  const axis = run.axis(state.axis);
  const repeated = state.repeats || !run.hasRepeats ? null : run.repeated;
  const left = measureNameColumn(model.names);
  const width = Math.max(1, size.width - left - RIGHT_MARGIN);
  const faultRows = staticLayout.faultRows(width);
  const [firstRow, endRow] = [axis.rowAt(state.from), axis.rowAt(state.to + EPSILON)];
  const folds = state.unfolded
    ? []
    : staticLayout.folder.fold({
        firstRow,
        endRow,
        hidden: state.hidden,
        repeated,
        listOperations: () => staticLayout.operations.between(firstRow, endRow),
      });
  const layout = layOutLanes(
    model.data.head.nodes,
    state.hidden,
    faultRows.count,
    size.height,
    repeated !== null,
    (model.data.head.moments ?? []).length > 0,
    folds,
  );
  const scale = width / Math.max(1e-9, state.to - state.from);
  return {
    run,
    model,
    state,
    staticLayout,
    faultRows: faultRows.rows,
    axis,
    layout,
    palette,
    left,
    width,
    canvasWidth: size.width,
    firstRow,
    endRow,
    repeated,
    x: (position) => left + (position - state.from) * scale,
  };
}

export function getLane(scene: Scene, node: number): Lane | undefined {
  return scene.layout.byNode[node];
}

/** Clips a horizontal interval to the plot area. Returns null if it lies outside. */
export function clampX(scene: Scene, from: number, to: number): [number, number] | null {
  const right = scene.left + scene.width;
  const [a, b] = [Math.max(scene.left, from), Math.min(right, to)];
  return b < scene.left || a > right ? null : [a, Math.max(b, a + 1)];
}

export function rowX(scene: Scene, row: number): number {
  return scene.x(row >= scene.model.count ? scene.axis.end : scene.axis.ofRow(row));
}
