import { Kind } from '../../sim/index.ts';
import { findHealX, FLAG_SIZE, HEAL_TEXT } from '../draw/axis-line.ts';
import { isCollapsed } from '../draw/events.ts';
import { layOutArrow, findVisibleSends } from '../draw/messages.ts';
import { measureOperationExtent, findVisibleOperations, selectOrder } from '../draw/operations.ts';
import { measureFaultExtent } from '../draw/bands.ts';
import { formatClockSkew, formatOutage, listClockSkews } from '../draw/swimlanes.ts';
import { laneAt, FAULT_ROW_HEIGHT } from '../layout/lanes.ts';
import { getLane, rowX, type Scene } from '../draw/scene.ts';
import { describeFold, formatNodeRanges } from '../model/lane-folds.ts';
import { formatOperation } from '../model/operation-index.ts';

const HEAL_RADIUS = 4;
/** The height of the ruler that shows clock skew. */
const CLOCK_HEIGHT = 10;

/** An item under the pointer: its row and operation (each -1 if none), and its tooltip text. */
export interface Hit {
  readonly row: number;
  readonly operation: number;
  readonly text: string;
  /** True for the name of a folded lane, which a click unfolds. */
  readonly unfolds?: true;
}

const HIT_RADIUS = 5;

/**
 * Returns the item at a point. Faults take priority, then operations, events, messages and states.
 * Every label has a tooltip at its place, so one that did not fit can still be read.
 */
export function hitTest(scene: Scene, x: number, y: number): Hit | null {
  if (x < scene.left) return nameAt(scene, y);
  return (
    momentAt(scene, x, y) ??
    faultAt(scene, x, y) ??
    operationAt(scene, x, y) ??
    eventAt(scene, x, y) ??
    messageAt(scene, x, y) ??
    healAt(scene, x) ??
    clockAt(scene, x, y) ??
    outageAt(scene, x, y) ??
    segmentAt(scene, x, y)
  );
}

function faultAt(scene: Scene, x: number, y: number): Hit | null {
  const { layout, faultRows, model } = scene;
  const at = Math.floor((y - layout.faultTop) / FAULT_ROW_HEIGHT);
  if (at < 0 || at >= layout.faultRows) return null;
  for (const [index, fault] of model.data.head.faults.entries()) {
    const extent = measureFaultExtent(scene, fault);
    if (faultRows[index] !== at || extent === null) continue;
    if (x < extent[0] - 2 || x > Math.max(extent[1], extent[0] + 6)) continue;
    const on = fault.targets.map((node) => model.names[node]).join(', ');
    return {
      row: fault.startRow,
      operation: -1,
      text: `${fault.text}\n${on || 'no matching node'}: ${fault.effectText}`,
    };
  }
  return null;
}

function operationAt(scene: Scene, x: number, y: number): Hit | null {
  const lane = laneAt(scene.layout, y);
  if (lane === undefined || y < lane.barTop || y > lane.barTop + lane.barHeight) return null;
  const { model } = scene;
  for (const operation of findVisibleOperations(scene)) {
    if (getLane(scene, operation.node) !== lane) continue;
    const extent = measureOperationExtent(scene, operation);
    if (extent === null || x < extent[0] - 2 || x > extent[1] + 2) continue;
    const row = operation.completeRow >= 0 ? operation.completeRow : operation.invokeRow;
    const position = selectOrder(scene)?.order.indexOf(operation.index) ?? -1;
    const order = position < 0 ? '' : `\nnumber ${position + 1} in the linearization`;
    return {
      row,
      operation: operation.index,
      text: formatOperation(operation, model.names) + order,
    };
  }
  return null;
}

function eventAt(scene: Scene, x: number, y: number): Hit | null {
  const lane = laneAt(scene.layout, y);
  if (lane === undefined || Math.abs(y - lane.lineY) > 7) return null;
  const { model } = scene;
  const { kind, node } = model.data.rows;
  let best = -1;
  let distance = HIT_RADIUS;
  for (let row = scene.firstRow; row < scene.endRow; row += 1) {
    if (getLane(scene, node[row]!) !== lane) continue;
    if (kind[row]! >= Kind.FIRST_INNER_KIND && kind[row] !== Kind.MARK) continue;
    if (isCollapsed(scene, row)) continue;
    const away = Math.abs(rowX(scene, row) - x);
    if (away < distance) [best, distance] = [row, away];
  }
  return best < 0 ? null : rowHit(scene, best);
}

function messageAt(scene: Scene, x: number, y: number): Hit | null {
  if (scene.endRow - scene.firstRow > 30_000) return null;
  let best = -1;
  let distance = HIT_RADIUS;
  for (const send of findVisibleSends(scene)) {
    const arrow = layOutArrow(scene, send);
    if (arrow === null) continue;
    const away = distanceToLine(x, y, arrow.x1, arrow.y1, arrow.x2, arrow.y2);
    if (away < distance) [best, distance] = [send, away];
  }
  if (best < 0) return null;
  const { model } = scene;
  const end = model.outcomeRow[best]!;
  const hit = rowHit(scene, end >= 0 ? end : best);
  const latency =
    end >= 0
      ? ` (${((model.timeUs(end) - model.timeUs(best)) / 1_000).toFixed(1)} ms in flight)`
      : '';
  return { ...hit, text: `${model.describe(best)}\n${hit.text}${latency}` };
}

function segmentAt(scene: Scene, x: number, y: number): Hit | null {
  const lane = laneAt(scene.layout, y);
  if (lane === undefined || y > lane.barTop + lane.barHeight) return null;
  if (lane.fold !== null && lane.fold.kind !== 'alike') return nameAt(scene, y);
  const name = formatNodeRanges(lane.fold?.nodes ?? [lane.node], scene.model.names);
  for (const { fromRow, toRow, look } of scene.staticLayout.segments[lane.node] ?? [])
    if (x >= rowX(scene, fromRow) && x < rowX(scene, toRow))
      return {
        row: fromRow,
        operation: -1,
        text: `${name}: ${look.role} ${look.label}`,
      };
  return null;
}

function rowHit({ model }: Scene, row: number): Hit {
  const time = (model.timeUs(row) / 1_000_000).toFixed(6);
  return {
    row,
    operation: model.operationOfRow[row]!,
    text: `${model.describe(row)}\n${time} s, event ${model.data.rows.event[row]!}`,
  };
}

function distanceToLine(
  x: number,
  y: number,
  x1: number,
  y1: number,
  x2: number,
  y2: number,
): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const along = Math.max(
    0,
    Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)),
  );
  return Math.hypot(x - x1 - along * dx, y - y1 - along * dy);
}

function createHit(text: string, row = -1): Hit {
  return { row, operation: -1, text };
}

/** Returns the full name of a node, or the members of a folded lane. */
function nameAt({ layout, model }: Scene, y: number): Hit | null {
  const lane = laneAt(layout, y);
  if (lane === undefined) return null;
  if (lane.fold === null) return createHit(model.names[lane.node]!);
  const text = `${describeFold(lane.fold, model.names)}\nClick to unfold.`;
  return { ...createHit(text), unfolds: true };
}

/** Returns all key events at a flag, including those whose own flag did not fit. */
function momentAt(scene: Scene, x: number, y: number): Hit | null {
  const { flagTop } = scene.layout;
  if (flagTop === null || y > flagTop + FLAG_SIZE) return null;
  const near = (scene.model.data.head.moments ?? [])
    .map(({ row, text }, index) => ({ row, text: `${index + 1}. ${text}` }))
    .filter(({ row }) => Math.abs(rowX(scene, row) - x) <= FLAG_SIZE);
  return near.length === 0
    ? null
    : createHit(near.map(({ text }) => text).join('\n'), near[0]!.row);
}

function healAt(scene: Scene, x: number): Hit | null {
  return Math.abs((findHealX(scene) ?? Infinity) - x) <= HEAL_RADIUS ? createHit(HEAL_TEXT) : null;
}

function outageAt(scene: Scene, x: number, y: number): Hit | null {
  const lane = laneAt(scene.layout, y);
  const outage = scene.staticLayout.episodes.find(
    ({ node, fromRow, toRow }) =>
      node === lane?.node && x >= rowX(scene, fromRow) - 2 && x <= rowX(scene, toRow) + 2,
  );
  if (outage === undefined) return null;
  return createHit(`${scene.model.names[outage.node]!}: ${formatOutage(outage)}`, outage.fromRow);
}

function clockAt(scene: Scene, x: number, y: number): Hit | null {
  const lane = laneAt(scene.layout, y);
  if (lane === undefined || y < lane.top + lane.height - CLOCK_HEIGHT) return null;
  const skew = listClockSkews(scene).find(
    ({ point, extent }) => point.node === lane.node && x >= extent[0] && x <= extent[1],
  );
  return skew === undefined ? null : createHit(formatClockSkew(skew.point));
}
