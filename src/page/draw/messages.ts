import { Kind } from '../../sim/index.ts';
import { describeDrop } from '../model/dropped-messages.ts';
import { addToGroup } from '../../util/index.ts';
import { FUTURE, PAST } from '../model/causality.ts';
import type { LabelLayer } from './labels.ts';
import { getLane, rowX, type Scene } from './scene.ts';

/** With more messages than this in view, they are drawn as bundles instead of arrows. */
export const MAX_ARROWS = 2_500;
const CROSS = 3.5;
const MAX_DROP_LABELS = 40;
const MAX_TYPE_LABELS = 12;
/** A steeper arrow usually has close neighbors, so a label would have no clear owner. */
const MIN_LABELED_ARROW_PX = 80;
/** A label also serves for the crosses within this distance that have the same reason. */
const SHARED_LABEL_PX = { across: 70, down: 40 };

interface Arrow {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  readonly send: number;
  readonly lost: boolean;
}

/**
 * Returns the send rows of all messages that are sent, delivered or in flight in the visible range.
 */
export function findVisibleSends(scene: Scene): number[] {
  const { model, firstRow, endRow } = scene;
  const { kind, cause } = model.data.rows;
  const sends: number[] = [];
  for (let row = firstRow; row < endRow; row += 1) {
    if (kind[row] === Kind.SEND) sends.push(row);
    else if (kind[row] === Kind.DELIVER || kind[row] === Kind.DROP) {
      const send = cause[row]!;
      if (send >= 0 && send < firstRow && model.outcomeRow[send] === row) sends.push(send);
    }
  }
  for (const send of scene.staticLayout.slowSends) {
    if (send >= firstRow) break;
    const end = model.outcomeRow[send]!;
    if (end < 0 || end >= endRow) sends.push(send);
  }
  return sends.filter((send) => model.isSignal[send] === 0 && scene.repeated?.[send] !== 1);
}

/**
 * Draws each message as an arrow. A dropped message ends in a cross, a duplicated one has two
 * lines, and a slow one is thick.
 */
export function drawMessages(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
  sends: readonly number[],
  grades: Uint8Array | null,
): void {
  const groups = new Map<string, Arrow[]>();
  const { model } = scene;
  for (const send of sends) {
    const arrow = layOutArrow(scene, send);
    if (arrow === null) continue;
    const end = model.outcomeRow[send]!;
    const grade = grades === null ? 'plain' : classifyCausality(grades, send, end);
    const slow = isSlow(scene, send) ? ' slow' : '';
    const name = `${arrow.lost ? 'lost' : grade}${slow}${model.duplicated[send] === 1 ? ' doubled' : ''}`;
    addToGroup(groups, name, arrow);
  }
  // Draw messages that are unrelated to the cursor first, so that the others appear on top.
  for (const [name, arrows] of [...groups].sort(([a], [b]) => getDrawOrder(a) - getDrawOrder(b)))
    drawGroup(context, scene, name, arrows);
  const arrows = [...groups.values()].flat();
  labelDrops(scene, labels, arrows);
  labelLongArrows(scene, labels, arrows);
}

function getDrawOrder(name: string): number {
  return name.startsWith('apart') ? 0 : name.startsWith('lost') ? 2 : 1;
}

function classifyCausality(grades: Uint8Array, send: number, end: number): string {
  if (grades[send] === FUTURE) return 'future';
  if (grades[send] !== PAST) return 'apart';
  // A message that was sent in the causal past but delivered outside it had no influence on the
  // cursor.
  return end >= 0 && grades[end] === PAST ? 'past' : 'apart';
}

function isSlow({ model }: Scene, send: number): boolean {
  const end = model.outcomeRow[send]!;
  return end >= 0 && model.timeUs(end) - model.timeUs(send) > model.slowUs;
}

/**
 * Returns the arrow of a message, or null if either lane is hidden. A message that is still in
 * flight at the end of the run extends to the right edge.
 */
export function layOutArrow(scene: Scene, send: number): Arrow | null {
  const { model } = scene;
  const { node, peer, kind } = model.data.rows;
  const [from, to] = [getLane(scene, node[send]!), getLane(scene, peer[send]!)];
  if (from === undefined || to === undefined) return null;
  const end = model.outcomeRow[send]!;
  const lost =
    end >= 0 && (kind[end] === Kind.DROP || model.data.head.dropped?.[end] !== undefined);
  const x1 = rowX(scene, send);
  let x2 = end < 0 ? rowX(scene, model.count) : rowX(scene, end);
  let y2 = to.lineY;
  if (lost) {
    // A message dropped when sent is a short stub. One dropped on arrival almost reaches its
    // target.
    const part = model.timeUs(end) === model.timeUs(send) ? 0.35 : 0.85;
    if (part === 0.35) x2 = x1 + 12;
    y2 = from.lineY + (to.lineY - from.lineY) * part;
  }
  if (from === to) y2 = from.lineY + 6;
  return { x1, y1: from.lineY, x2, y2, send, lost };
}

function drawGroup(
  context: CanvasRenderingContext2D,
  { palette }: Scene,
  name: string,
  arrows: readonly Arrow[],
): void {
  const color = name.startsWith('lost')
    ? palette.drop
    : name.startsWith('past')
      ? palette.past
      : name.startsWith('future')
        ? palette.future
        : palette.message;
  context.save();
  context.strokeStyle = color;
  context.fillStyle = color;
  context.globalAlpha = name.startsWith('apart') ? 0.38 : name.startsWith('plain') ? 0.6 : 0.95;
  context.lineWidth = name.includes('slow') ? 2.6 : 1.1;
  if (name.startsWith('future')) context.setLineDash([5, 3]);
  context.beginPath();
  for (const { x1, y1, x2, y2 } of arrows) {
    context.moveTo(x1, y1);
    context.lineTo(x2, y2);
    if (name.includes('doubled')) {
      context.moveTo(x1 + 3, y1);
      context.lineTo(x2 + 3, y2);
    }
  }
  context.stroke();
  context.setLineDash([]);
  if (name.startsWith('lost')) drawCrosses(context, arrows);
  else drawHeads(context, arrows);
  context.restore();
}

function drawHeads(context: CanvasRenderingContext2D, arrows: readonly Arrow[]): void {
  context.beginPath();
  for (const { x1, y1, x2, y2 } of arrows) {
    const length = Math.hypot(x2 - x1, y2 - y1) || 1;
    const [ux, uy] = [(x2 - x1) / length, (y2 - y1) / length];
    context.moveTo(x2, y2);
    context.lineTo(x2 - ux * 6 - uy * 2.6, y2 - uy * 6 + ux * 2.6);
    context.lineTo(x2 - ux * 6 + uy * 2.6, y2 - uy * 6 - ux * 2.6);
  }
  context.fill();
}

function drawCrosses(context: CanvasRenderingContext2D, arrows: readonly Arrow[]): void {
  context.lineWidth = 1.8;
  context.beginPath();
  for (const { x2, y2 } of arrows) {
    context.moveTo(x2 - CROSS, y2 - CROSS);
    context.lineTo(x2 + CROSS, y2 + CROSS);
    context.moveTo(x2 - CROSS, y2 + CROSS);
    context.lineTo(x2 + CROSS, y2 - CROSS);
  }
  context.stroke();
}

/** Labels dropped messages with their reason. Among too many crosses, no label has a clear owner. */
function labelDrops(scene: Scene, labels: LabelLayer, arrows: readonly Arrow[]): void {
  const lost = arrows.filter((arrow) => arrow.lost).sort((a, b) => b.x2 - a.x2);
  if (lost.length > MAX_DROP_LABELS) return;
  const { palette, model } = scene;
  const style = { sizePx: 10, color: palette.drop };
  const labeled: { x: number; y: number; text: string }[] = [];
  for (const { x2: x, y2: y, send } of lost) {
    labels.avoid(x, y, CROSS);
    const text = describeDrop(model, model.outcomeRow[send]!);
    const isShared = labeled.some(
      (one) =>
        one.text === text &&
        one.x - x < SHARED_LABEL_PX.across &&
        Math.abs(one.y - y) < SHARED_LABEL_PX.down,
    );
    if (isShared) continue;
    labeled.push({ x, y, text });
    const middle = avoidBars(scene, y);
    labels.add('drop reason', () => [
      labels.at(text, style, x + 5, middle),
      labels.at(text, style, x - 5, middle, 'end'),
    ]);
  }
}

/** Labels the few messages that stay in flight for long, such as a delayed one, with their type. */
function labelLongArrows(scene: Scene, labels: LabelLayer, arrows: readonly Arrow[]): void {
  const long = arrows.filter(({ x1, x2 }) => x2 - x1 >= MIN_LABELED_ARROW_PX);
  if (long.length > MAX_TYPE_LABELS) return;
  const style = { sizePx: 11, color: scene.palette.text };
  for (const { x1, y1, x2, y2, send } of long) {
    const type = scene.model.messageType(send);
    if (type === '') continue;
    labels.add('message', () =>
      [0.5, 0.7, 0.3].map((part) =>
        labels.at(type, style, x1 + (x2 - x1) * part, y1 + (y2 - y1) * part, 'center'),
      ),
    );
  }
}

/** Moves a y coordinate down if a label there would cover a lane's state bar. */
function avoidBars({ layout }: Scene, y: number): number {
  const half = 6;
  const lane = layout.lanes.find(
    ({ barTop, barHeight }) => y + half > barTop && y - half < barTop + barHeight,
  );
  return lane === undefined ? y : lane.barTop + lane.barHeight + half + 1;
}
