import { Kind } from '../../sim/index.ts';
import { getLane, rowX, type Scene } from './scene.ts';

/** Width of a bundle of messages, in pixels. */
const BUNDLE_WIDTH = 28;

/**
 * Draws a summary when there are too many messages for individual arrows: the event density of each
 * lane per pixel, and one line per node pair and time bucket whose width grows with the message
 * count. Dropped messages are bundled separately, so that they stay visible.
 */
export function drawDensity(context: CanvasRenderingContext2D, scene: Scene): void {
  const { model, firstRow, endRow, layout, palette, left, width } = scene;
  const { kind, node, peer, cause } = model.data.rows;
  const nodes = model.names.length;
  const columns = Math.ceil(width) + 1;
  const buckets = Math.ceil(width / BUNDLE_WIDTH) + 1;
  const busy = new Uint32Array(nodes * columns);
  const bundles = new Uint32Array(nodes * nodes * buckets);
  const losses = new Uint32Array(nodes * nodes * buckets);
  for (let row = firstRow; row < endRow; row += 1) {
    const at = rowX(scene, row) - left;
    if (at < 0 || at > width) continue;
    // The nodes of a folded lane count as its first one.
    const from = getLane(scene, node[row]!)?.node;
    if (from === undefined) continue;
    if (kind[row]! < Kind.FIRST_INNER_KIND) busy[from * columns + (at | 0)]! += 1;
    if (kind[row] !== Kind.SEND && kind[row] !== Kind.DROP) continue;
    // Repeated messages are counted below the lanes instead.
    if (scene.repeated?.[kind[row] === Kind.SEND ? row : cause[row]!] === 1) continue;
    const to = getLane(scene, peer[row]!)?.node ?? peer[row]!;
    const bundle = (from * nodes + to) * buckets + ((at / BUNDLE_WIDTH) | 0);
    if (kind[row] === Kind.SEND) bundles[bundle]! += 1;
    else losses[bundle]! += 1;
  }
  const maxBusy = busy.reduce((max, value) => Math.max(max, value), 1);
  context.save();
  context.fillStyle = palette.past;
  context.globalAlpha = 0.75;
  context.beginPath();
  for (const lane of layout.lanes)
    for (let column = 0; column < columns; column += 1) {
      const count = busy[lane.node * columns + column]!;
      if (count === 0) continue;
      const height = Math.max(1, (Math.log1p(count) / Math.log1p(maxBusy)) * 9);
      context.rect(left + column, lane.lineY - height / 2, 1, height);
    }
  context.fill();
  const maxCount = bundles.reduce((max, value) => Math.max(max, value), 1);
  drawBundles(context, scene, bundles, buckets, maxCount, palette.message);
  drawBundles(context, scene, losses, buckets, maxCount, palette.drop);
  context.restore();
}

function drawBundles(
  context: CanvasRenderingContext2D,
  scene: Scene,
  counts: Uint32Array,
  buckets: number,
  maxCount: number,
  color: string,
): void {
  const nodes = scene.model.names.length;
  context.strokeStyle = color;
  for (let pair = 0; pair < nodes * nodes; pair += 1) {
    const [from, to] = [getLane(scene, Math.floor(pair / nodes)), getLane(scene, pair % nodes)];
    if (from === undefined || to === undefined || from === to) continue;
    for (let bucket = 0; bucket < buckets; bucket += 1) {
      const count = counts[pair * buckets + bucket]!;
      if (count === 0) continue;
      const part = Math.min(1, Math.log1p(count) / Math.log1p(maxCount));
      context.globalAlpha = 0.12 + 0.4 * part;
      context.lineWidth = 0.5 + 2 * part ** 2;
      const x = scene.left + bucket * BUNDLE_WIDTH;
      context.beginPath();
      context.moveTo(x + BUNDLE_WIDTH * 0.2, from.lineY);
      context.lineTo(x + BUNDLE_WIDTH * 0.8, to.lineY);
      context.stroke();
    }
  }
}
