import { addToGroup } from '../../util/index.ts';
import type { FaultData } from '../../report/html/report-data.ts';
import { getFaultDefinition } from '../../sim/index.ts';
import { formatFaultLabel, isInstantaneous } from '../layout/fault-rows.ts';
import { FAULT_ROW_HEIGHT, type Lane } from '../layout/lanes.ts';
import type { LabelLayer } from './labels.ts';
import { drawPattern } from './state-styles.ts';
import { clampX, getLane, type Scene } from './scene.ts';

/** Minimum width in pixels for drawing a fault's label. */
const MIN_LABEL_WIDTH = 24;

/** Returns the horizontal extent of a fault in pixels, or null if it is not visible. */
export function measureFaultExtent(scene: Scene, fault: FaultData): [number, number] | null {
  if (fault.startUs === null) return null;
  const { axis, x, model } = scene;
  const from = fault.startRow >= 0 ? x(axis.ofRow(fault.startRow)) : x(axis.ofTime(fault.startUs));
  const to = isInstantaneous(fault)
    ? from + 8
    : fault.endRow >= 0
      ? x(axis.ofRow(fault.endRow))
      : x(fault.endUs === null ? axis.end : axis.ofTime(Math.min(fault.endUs, model.endUs)));
  return clampX(scene, from, to);
}

/** Tints the lanes that each fault affects. Each side of a partition gets its own color. */
export function drawFaultTints(context: CanvasRenderingContext2D, scene: Scene): void {
  for (const fault of scene.model.data.head.faults) {
    const extent = measureFaultExtent(scene, fault);
    if (extent === null || isPoint(fault)) continue;
    const [from, to] = extent;
    const groups = fault.sides.length > 0 ? fault.sides : [fault.targets];
    for (const [side, group] of groups.entries())
      for (const lane of new Set(group.map((node) => getLane(scene, node))))
        tintLane(context, scene, lane, side, from, to, fault.sides.length > 0);
  }
}

/**
 * Whether a fault needs no tint: a kill appears as a gap in the lane, and a clock step has no
 * duration.
 */
function isPoint({ kind }: FaultData): boolean {
  const { seenInLane, atOnce } = getFaultDefinition(kind);
  return seenInLane === true || atOnce === true;
}

function tintLane(
  context: CanvasRenderingContext2D,
  scene: Scene,
  lane: Lane | undefined,
  side: number,
  from: number,
  to: number,
  split: boolean,
): void {
  if (lane === undefined) return;
  const { sides, dark } = scene.palette;
  context.globalAlpha = dark ? 0.26 : 0.2;
  context.fillStyle = sides[split ? side % sides.length : 0] ?? '#888';
  context.fillRect(from, lane.top, to - from, lane.height);
  context.globalAlpha = 1;
  if (!split || side !== 0 || to - from < 2) return;
  context.save();
  context.beginPath();
  context.rect(from, lane.top, to - from, lane.height);
  context.clip();
  context.globalAlpha = 0.22;
  drawPattern(context, 'stripes', from, lane.top, to - from, lane.height);
  context.restore();
}

interface NamedBand {
  readonly fault: FaultData;
  readonly from: number;
  readonly to: number;
  readonly y: number;
}

/**
 * Draws a bar for each fault above the lanes, with as much of its label as fits before the next
 * bar.
 */
export function drawFaultNames(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
): void {
  const rows = new Map<number, NamedBand[]>();
  for (const [index, fault] of scene.model.data.head.faults.entries()) {
    const extent = measureFaultExtent(scene, fault);
    const row = scene.faultRows[index]!;
    if (extent === null || row < 0) continue;
    const y = scene.layout.faultTop + row * FAULT_ROW_HEIGHT;
    addToGroup(rows, row, { fault, from: extent[0], to: extent[1], y });
  }
  for (const row of rows.values()) {
    row.sort((a, b) => a.from - b.from);
    for (const band of row) drawBand(context, scene, band);
    let free = scene.left;
    for (const [at, band] of row.entries()) {
      const next = row[at + 1]?.from ?? scene.left + scene.width;
      labelFault(scene, labels, band, [free, next]);
      free = Math.max(free, band.to);
    }
  }
}

function drawBand(
  context: CanvasRenderingContext2D,
  { palette }: Scene,
  { fault, from, to, y }: NamedBand,
): void {
  context.globalAlpha = fault.effect > 0 ? 1 : 0.45;
  context.fillStyle = palette.sides[0] ?? '#888';
  const width = Math.max(2, to - from);
  context.fillRect(from, y, width, FAULT_ROW_HEIGHT - 3);
  context.globalAlpha = 1;
  if (width < 4) return;
  context.save();
  context.beginPath();
  context.rect(from, y, width, FAULT_ROW_HEIGHT - 3);
  context.clip();
  drawPattern(context, 'stripes', from, y, width, FAULT_ROW_HEIGHT);
  context.restore();
}

/**
 * Puts a fault's label inside, after or before its bar, between the bars that end at `free` and
 * start at `next`. A truncated label keeps its start, which identifies the fault.
 */
function labelFault(
  { palette }: Scene,
  labels: LabelLayer,
  { fault, from, to, y }: NamedBand,
  [free, next]: readonly [number, number],
): void {
  const name = formatFaultLabel(fault);
  const style = { sizePx: 10.5, color: palette.text };
  const middle = y + (FAULT_ROW_HEIGHT - 3) / 2;
  const inside = { x: from + 2, width: Math.min(to, next) - from - 4 };
  const after = { x: to + 2, width: next - to - 4 };
  labels.add('fault', function* () {
    const before = labels.at(name, style, from - 2, middle, 'end');
    for (const { x, width } of [inside, after])
      if (before.width <= width) yield labels.at(name, style, x, middle);
    if (before.x >= free + 2) yield before;
    const { x, width } = inside.width >= after.width ? inside : after;
    if (width >= MIN_LABEL_WIDTH)
      yield labels.at(labels.truncate(name, style, width), style, x, middle);
  });
}
