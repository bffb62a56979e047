// Overview: Draws the space-time diagram on a 2D canvas. `scene.ts` computes the layout for one
// frame, and this file paints the layers from back to front: `bands.ts` (faults), `swimlanes.ts`,
// `messages.ts`, `operations.ts` and `axis-line.ts`. When too much is in view, `density.ts` and
// `operations.ts` draw aggregates instead of single items. The layers draw no text
// themselves: they hand it to `labels.ts`, which draws what fits on top of them.

import { drawAxis, drawGrid } from './axis-line.ts';
import { drawFaultNames, drawFaultTints } from './bands.ts';
import { drawDensity } from './density.ts';
import { drawCursor, drawEvents } from './events.ts';
import { LabelLayer } from './labels.ts';
import { drawMessages, MAX_ARROWS, findVisibleSends } from './messages.ts';
import { drawRepeatCounts } from './repeat-counts.ts';
import { drawOperations } from './operations.ts';
import type { Scene } from './scene.ts';
import { drawLanes } from './swimlanes.ts';

/** Statistics of one frame, for the status line below the diagram. */
export interface FrameStats {
  readonly events: number;
  readonly messages: number;
  /** Whether messages were drawn as bundles instead of single arrows. */
  readonly bundled: boolean;
  /** Whether operation bars were merged. */
  readonly merged: boolean;
}

/** Draws all layers of the diagram, from back to front. */
export function drawScene(context: CanvasRenderingContext2D, scene: Scene): FrameStats {
  const { palette, model, state, layout, left, width } = scene;
  context.fillStyle = palette.background;
  context.fillRect(0, 0, left + width + 20, layout.height);
  const labels = new LabelLayer(context, scene);
  drawGrid(context, scene);
  drawFaultTints(context, scene);
  drawLanes(context, scene, labels);
  context.save();
  context.beginPath();
  context.rect(left, 0, width, layout.height);
  context.clip();
  const sends = scene.endRow - scene.firstRow > MAX_ARROWS * 12 ? null : findVisibleSends(scene);
  const bundled = sends === null || sends.length > MAX_ARROWS;
  const grades = state.cursor >= 0 ? scene.run.cone(state.cursor) : null;
  if (bundled) drawDensity(context, scene);
  else {
    drawMessages(context, scene, labels, sends, grades);
    drawEvents(context, scene, grades);
  }
  const merged = drawOperations(context, scene, labels);
  drawFaultNames(context, scene, labels);
  context.restore();
  drawRepeatCounts(context, scene, labels);
  drawAxis(context, scene, labels);
  drawCursor(context, scene, labels);
  labels.draw();
  const { event } = model.data.rows;
  const last = scene.endRow - 1;
  const events = last < scene.firstRow ? 0 : event[last]! - event[scene.firstRow]! + 1;
  return { events, messages: sends?.length ?? -1, bundled, merged };
}
