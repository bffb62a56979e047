import type { Axis } from '../layout/axis.ts';
import { faultRowsOf, type FaultRows } from '../layout/fault-rows.ts';
import { layOutLanes, type Lane, type LaneLayout } from '../layout/lanes.ts';
import type { ViewState } from '../app/state.ts';
import type { OpenRun } from '../app/open-run.ts';
import { episodesOf, type Episode } from '../model/episodes.ts';
import { OperationIndex } from '../model/operation-index.ts';
import type { RunModel } from '../model/run-model.ts';
import type { Segment } from '../model/states.ts';
import * as Kind from '../../../sim/engine/event-kind.ts';
import type { Palette } from './palette.ts';

/** Everything one drawing of the diagram needs to know; coordinates are CSS pixels. */
export interface Scene {
  readonly run: OpenRun;
  readonly model: RunModel;
  readonly state: ViewState;
  readonly fixtures: Fixtures;
  /** By fault, the row of its bar and name; -1 for faults that never began. */
  readonly faultRows: readonly number[];
  readonly axis: Axis;
  readonly layout: LaneLayout;
  readonly palette: Palette;
  /** Left edge of the drawing area; names stand before it. */
  readonly left: number;
  readonly width: number;
  /** Rows in view: from the first to before the second. */
  readonly firstRow: number;
  readonly endRow: number;
  /** By row, sends that have no arrow because they repeat the one before; null when all have one. */
  readonly repeated: Uint8Array | null;
  readonly x: (position: number) => number;
}

/** What a run draws wherever the view stands; worked out once. */
export interface Fixtures {
  readonly segments: readonly (readonly Segment[])[];
  readonly episodes: readonly Episode[];
  /** For a drawing area of so many pixels. */
  readonly faultRows: (widthPx: number) => FaultRows;
  /** Sends whose message took so long that both ends may lie outside the view. */
  readonly slowSends: readonly number[];
  readonly operations: OperationIndex;
  /** By point of the clocks, when the same clock's next begins. */
  readonly clockEnds: readonly number[];
}

/** Room for the longest name of a node, before the lanes and before the charts under them. */
export function nameWidth(names: readonly string[]): number {
  const longest = Math.max(0, ...names.map((name) => name.length));
  return Math.min(112, Math.max(64, 14 + longest * 7.5));
}

/** Less than any distance between two places, so that what stands exactly at the edge is in view. */
const ABOVE = 1e-3;
const RIGHT = 14;

export function fixturesOf(run: OpenRun): Fixtures {
  const { model, states } = run;
  return {
    segments: model.names.map((_, node) => states.segments(node)),
    episodes: episodesOf(model),
    faultRows: lastFaultRows(model),
    slowSends: slowSends(model),
    operations: new OperationIndex(model.data.head.operations),
    clockEnds: clockEnds(model),
  };
}

/** The width stays while somebody pans and zooms. */
function lastFaultRows({ endUs, data: { head } }: RunModel): Fixtures['faultRows'] {
  let last: { readonly widthPx: number; readonly rows: FaultRows } | null = null;
  return (widthPx) => {
    if (last?.widthPx !== widthPx)
      last = { widthPx, rows: faultRowsOf(head.faults, endUs, widthPx) };
    return last.rows;
  };
}

function clockEnds({ names, endUs, data: { head } }: RunModel): number[] {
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

function slowSends(model: RunModel): number[] {
  const { kind, timeUs } = model.data.rows;
  const found: number[] = [];
  for (let row = 0; row < model.count; row += 1) {
    if (kind[row] !== Kind.SEND) continue;
    const end = model.fate[row]!;
    if (end < 0 || timeUs[end]! - timeUs[row]! > model.slowUs) found.push(row);
  }
  return found;
}

export function sceneOf(
  run: OpenRun,
  state: ViewState,
  fixtures: Fixtures,
  size: { readonly width: number; readonly height: number },
  palette: Palette,
): Scene {
  const { model } = run;
  const axis = run.axis(state.axis);
  const repeated = state.repeats || !run.hasRepeats ? null : run.repeated;
  const left = nameWidth(model.names);
  const width = Math.max(1, size.width - left - RIGHT);
  const faultRows = fixtures.faultRows(width);
  const layout = layOutLanes(
    model.data.head.nodes,
    state.hidden,
    faultRows.count,
    size.height,
    repeated !== null,
    (model.data.head.moments ?? []).length > 0,
  );
  const scale = width / Math.max(1e-9, state.to - state.from);
  return {
    run,
    model,
    state,
    fixtures,
    faultRows: faultRows.rows,
    axis,
    layout,
    palette,
    left,
    width,
    firstRow: axis.rowAt(state.from),
    endRow: axis.rowAt(state.to + ABOVE),
    repeated,
    x: (position) => left + (position - state.from) * scale,
  };
}

export function laneOf(scene: Scene, node: number): Lane | undefined {
  return scene.layout.byNode[node];
}

/** An interval cut to the drawing area; null when it lies outside. */
export function clampX(scene: Scene, from: number, to: number): [number, number] | null {
  const right = scene.left + scene.width;
  const [a, b] = [Math.max(scene.left, from), Math.min(right, to)];
  return b < scene.left || a > right ? null : [a, Math.max(b, a + 1)];
}

export function rowX(scene: Scene, row: number): number {
  return scene.x(row >= scene.model.count ? scene.axis.end : scene.axis.ofRow(row));
}
