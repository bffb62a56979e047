import { Kind } from '../../sim/index.ts';
import { getOrCreate } from '../../util/index.ts';
import { FUTURE, PAST } from '../model/causality.ts';
import type { LabelLayer } from './labels.ts';
import { getLane, rowX, type Scene } from './scene.ts';

/** Draws a dot for each event and a diamond for each mark on the lifelines. */
export function drawEvents(
  context: CanvasRenderingContext2D,
  scene: Scene,
  grades: Uint8Array | null,
): void {
  const { model, firstRow, endRow, palette } = scene;
  const { kind, node } = model.data.rows;
  // Use one path per color, because filling thousands of small paths is slow.
  const paths = new Map<string, Path2D>();
  for (let row = firstRow; row < endRow; row += 1) {
    const rowKind = kind[row]!;
    const isMark = rowKind === Kind.MARK;
    if (rowKind >= Kind.FIRST_INNER_KIND && !isMark) continue;
    if (isCollapsed(scene, row)) continue;
    const lane = getLane(scene, node[row]!);
    if (lane === undefined) continue;
    const x = rowX(scene, row);
    const grade = grades?.[row];
    const color = grade === PAST ? palette.past : grade === FUTURE ? palette.future : palette.faint;
    const path = getOrCreate(paths, color, () => new Path2D());
    if (isMark) addDiamond(path, x, lane.lineY, 4.5);
    else {
      const [y, radius] = [lane.lineY + 0.5, rowKind === Kind.DELIVER ? 2.4 : 1.6];
      path.moveTo(x + radius, y);
      path.arc(x, y, radius, 0, Math.PI * 2);
    }
  }
  for (const [color, path] of paths) {
    context.fillStyle = color;
    context.fill(path);
  }
}

/**
 * Whether a row is hidden while repeats are collapsed: a timer, or the delivery of a repeated
 * message.
 */
export function isCollapsed({ repeated, model }: Scene, row: number): boolean {
  if (repeated === null) return false;
  const { kind, cause } = model.data.rows;
  return kind[row] === Kind.TIMER || (kind[row] === Kind.DELIVER && repeated[cause[row]!] === 1);
}

function addDiamond(context: Path2D, x: number, y: number, size: number): void {
  context.moveTo(x, y - size);
  context.lineTo(x + size, y);
  context.lineTo(x, y + size);
  context.lineTo(x - size, y);
  context.closePath();
}

/** Draws the cursor as a vertical line with a ring around the selected event. */
export function drawCursor(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
): void {
  const { state, model, palette, layout, left, width } = scene;
  if (state.cursor < 0 || state.cursor >= model.count) return;
  const x = rowX(scene, state.cursor);
  if (x < left || x > left + width) return;
  context.strokeStyle = palette.cursor;
  context.lineWidth = 1;
  context.beginPath();
  context.moveTo(Math.round(x) + 0.5, 0);
  context.lineTo(Math.round(x) + 0.5, layout.axisTop);
  context.stroke();
  const lane = getLane(scene, model.data.rows.node[state.cursor]!);
  if (lane === undefined) return;
  labels.avoid(x, lane.lineY + 0.5, 6);
  context.lineWidth = 2;
  context.beginPath();
  context.arc(x, lane.lineY + 0.5, 6, 0, Math.PI * 2);
  context.stroke();
}
