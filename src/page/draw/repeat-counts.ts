import { Kind } from '../../sim/index.ts';
import { REPEAT_ROW_HEIGHT } from '../layout/lanes.ts';
import type { LabelLayer } from './labels.ts';
import { rowX, type Scene } from './scene.ts';

/** Cell width in pixels, which fits a four-digit count. */
const CELL_WIDTH = 44;

/** Draws a row below the lanes that counts the collapsed repeated messages per time bucket. */
export function drawRepeatCounts(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
): void {
  const { layout, left, width, palette, repeated, model, firstRow, endRow } = scene;
  if (layout.repeatRowTop === null || repeated === null) return;
  const cells = Math.max(1, Math.floor(width / CELL_WIDTH));
  const cell = width / cells;
  const counts = new Uint32Array(cells);
  for (let row = firstRow; row < endRow; row += 1)
    if (repeated[row] === 1 && model.data.rows.kind[row] === Kind.SEND)
      counts[Math.min(cells - 1, Math.max(0, Math.floor((rowX(scene, row) - left) / cell)))]! += 1;
  const maxCount = Math.max(1, ...counts);
  const middle = layout.repeatRowTop + REPEAT_ROW_HEIGHT / 2;
  context.save();
  labels.add('node', () => [
    labels.at('repeats', { sizePx: 10.5, color: palette.faint }, left - 6, middle, 'end'),
  ]);
  for (const [index, count] of counts.entries()) {
    if (count === 0) continue;
    const x = left + index * cell;
    const fill = { color: palette.message, opacity: 0.08 + 0.17 * (count / maxCount) };
    context.fillStyle = fill.color;
    context.globalAlpha = fill.opacity;
    context.fillRect(x, layout.repeatRowTop + 2, cell - 1, REPEAT_ROW_HEIGHT - 4);
    const style = { sizePx: 10.5, color: palette.text, fill };
    labels.add('repeats', () => [labels.at(String(count), style, x + cell / 2, middle, 'center')]);
  }
  context.restore();
}
