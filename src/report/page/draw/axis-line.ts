import type { Scene } from './scene.ts';

/**
 * Draws the time axis, collapsed idle periods, the end of the fault phase, key events and the
 * violation.
 */
export function drawAxis(context: CanvasRenderingContext2D, scene: Scene): void {
  const { layout, palette, left, width } = scene;
  const y = layout.axisTop;
  context.font = '10.5px system-ui, sans-serif';
  context.textBaseline = 'middle';
  context.strokeStyle = palette.faint;
  context.lineWidth = 1;
  context.beginPath();
  context.moveTo(left, y + 0.5);
  context.lineTo(left + width, y + 0.5);
  context.stroke();
  drawTickLabels(context, scene, y);
  drawFolds(context, scene, y);
  drawHeal(context, scene, y);
  drawKeyEvents(context, scene, y);
  drawViolation(context, scene, y);
}

/** Draws a vertical grid line at each tick. */
export function drawGrid(context: CanvasRenderingContext2D, scene: Scene): void {
  context.strokeStyle = scene.palette.line;
  context.lineWidth = 1;
  context.beginPath();
  for (const { at } of computeTicks(scene)) {
    context.moveTo(Math.round(at) + 0.5, 0);
    context.lineTo(Math.round(at) + 0.5, scene.layout.axisTop + 4);
  }
  context.stroke();
}

function drawTickLabels(context: CanvasRenderingContext2D, scene: Scene, y: number): void {
  context.fillStyle = scene.palette.faint;
  context.textAlign = 'center';
  for (const { at, text } of computeTicks(scene)) context.fillText(text, at, y + 12);
  context.textAlign = 'left';
}

function computeTicks(scene: Scene): { readonly at: number; readonly text: string }[] {
  const { axis, state, x, width } = scene;
  const count = Math.max(4, Math.floor(width / 110));
  const [from, to] =
    axis.mode === 'rank'
      ? [state.from, state.to]
      : [axis.timeAt(state.from), axis.timeAt(state.to)];
  const ticks = findRoundTicks(from, to, count);
  const step = (ticks[1] ?? 1) - (ticks[0] ?? 0);
  return ticks.map((tick) =>
    axis.mode === 'rank'
      ? { at: x(tick), text: `event ${tick}` }
      : { at: x(axis.ofTime(tick)), text: formatTick(tick, step) },
  );
}

function drawFolds(
  context: CanvasRenderingContext2D,
  { axis, x, palette }: Scene,
  y: number,
): void {
  for (const fold of axis.folds) {
    const at = x(fold.at + (fold.toUs - fold.fromUs - fold.removed) / 2);
    context.strokeStyle = palette.text;
    context.lineWidth = 1;
    context.beginPath();
    for (let up = y; up > 0; up -= 8) {
      context.moveTo(at - 3, up);
      context.lineTo(at + 3, up - 4);
      context.lineTo(at - 3, up - 8);
    }
    context.globalAlpha = 0.35;
    context.stroke();
    context.globalAlpha = 1;
  }
}

function drawHeal(context: CanvasRenderingContext2D, scene: Scene, y: number): void {
  const { healUs, faults } = scene.model.data.head;
  if (healUs === null || faults.length === 0) return;
  const { axis, palette, left, width } = scene;
  const at = scene.x(axis.ofTime(healUs));
  if (at < left || at > left + width) return;
  context.strokeStyle = palette.future;
  context.setLineDash([2, 4]);
  context.lineWidth = 1.5;
  context.beginPath();
  context.moveTo(at, 0);
  context.lineTo(at, y);
  context.stroke();
  context.setLineDash([]);
  const text = 'all faults healed';
  const below = scene.layout.repeatRowTop ?? y;
  const textWidth = context.measureText(text).width;
  context.fillStyle = palette.background;
  context.fillRect(at - textWidth - 8, below - 14, textWidth + 6, 12);
  context.fillStyle = palette.future;
  context.fillText(text, at - textWidth - 5, below - 8);
}

const FLAG = 14;

/** Draws a numbered flag for each key event, with its label if it fits before the next flag. */
function drawKeyEvents(context: CanvasRenderingContext2D, scene: Scene, y: number): void {
  const { model, axis, palette, layout, left, width } = scene;
  const { moments = [] } = model.data.head;
  const top = layout.flagTop;
  if (top === null) return;
  const positions = moments.map(({ row }) => scene.x(axis.ofRow(row)));
  const right = left + width;
  let free = left;
  for (const [index, { text }] of moments.entries()) {
    const at = positions[index]!;
    // Skip a flag that would overlap the previous one. The list above the diagram shows them all.
    if (at < free || at > right - FLAG) continue;
    context.strokeStyle = palette.text;
    context.globalAlpha = 0.35;
    context.lineWidth = 1;
    context.beginPath();
    context.moveTo(Math.round(at) + 0.5, top + FLAG);
    context.lineTo(Math.round(at) + 0.5, y);
    context.stroke();
    context.globalAlpha = 1;
    context.fillStyle = palette.text;
    context.fillRect(at, top, FLAG, FLAG);
    context.fillStyle = palette.background;
    context.textAlign = 'center';
    context.fillText(String(index + 1), at + FLAG / 2, top + FLAG / 2 + 0.5);
    context.textAlign = 'left';
    free = at + FLAG + 2;
    const next = positions.slice(index + 1).find((one) => one >= free) ?? right;
    if (context.measureText(text).width + FLAG + 8 > next - at) continue;
    context.fillStyle = palette.text;
    context.fillText(text, at + FLAG + 4, top + FLAG / 2 + 0.5);
  }
}

function drawViolation(context: CanvasRenderingContext2D, scene: Scene, y: number): void {
  const { violationRow } = scene.model.data.head;
  if (violationRow < 0) return;
  const { axis, palette, left, width } = scene;
  const at = scene.x(axis.ofRow(violationRow));
  if (at < left || at > left + width) return;
  context.strokeStyle = palette.culprit;
  context.lineWidth = 1.5;
  context.beginPath();
  context.moveTo(at, 8);
  context.lineTo(at, y);
  context.stroke();
  context.fillStyle = palette.culprit;
  context.beginPath();
  context.moveTo(at - 6, 0);
  context.lineTo(at + 6, 0);
  context.lineTo(at, 9);
  context.fill();
}

/** Returns about `count` round numbers between `from` and `to`. */
export function findRoundTicks(from: number, to: number, count: number): number[] {
  const span = to - from;
  if (!(span > 0) || count < 1) return [];
  const raw = span / count;
  const power = 10 ** Math.floor(Math.log10(raw));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((one) => one >= raw)!;
  const ticks: number[] = [];
  for (let at = Math.ceil(from / step) * step; at <= to; at += step) ticks.push(at);
  return ticks;
}

/** Formats a tick label in seconds, with as many decimals as the tick spacing requires. */
export function formatTick(us: number, stepUs: number): string {
  if (stepUs >= 1_000_000) return `${(us / 1_000_000).toFixed(0)} s`;
  const decimals = Math.min(6, Math.max(1, Math.ceil(-Math.log10(stepUs / 1_000_000))));
  return `${(us / 1_000_000).toFixed(decimals)} s`;
}
