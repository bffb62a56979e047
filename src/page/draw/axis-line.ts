import type { LabelLayer } from './labels.ts';
import type { Scene } from './scene.ts';

/**
 * Draws the time axis, collapsed idle periods, the end of the fault phase, key events and the
 * violation.
 */
export function drawAxis(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
): void {
  const { layout, palette, left, width } = scene;
  const y = layout.axisTop;
  context.strokeStyle = palette.faint;
  context.lineWidth = 1;
  context.beginPath();
  context.moveTo(left, y + 0.5);
  context.lineTo(left + width, y + 0.5);
  context.stroke();
  labelTicks(scene, labels, y);
  drawFolds(context, scene, y);
  drawHeal(context, scene, labels, y);
  drawKeyEvents(context, scene, labels, y);
  drawViolation(context, scene, labels, y);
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

function labelTicks(scene: Scene, labels: LabelLayer, y: number): void {
  const style = { sizePx: 10.5, color: scene.palette.faint };
  for (const { at, text } of computeTicks(scene))
    labels.add('tick', () => [
      labels.at(text, style, at, y + 12, 'center'),
      labels.at(text, style, at + 2, y + 12, 'end'),
    ]);
}

function computeTicks(scene: Scene): { readonly at: number; readonly text: string }[] {
  const { axis, state, x, width } = scene;
  const count = Math.max(4, Math.floor(width / 110));
  const [from, to] =
    axis.mode === 'rank'
      ? [state.from, state.to]
      : [axis.timeAt(state.from), axis.timeAt(state.to)];
  const ticks = findRoundTicks(from, to, count);
  const { eventLabels } = scene.model.data.head;
  if (eventLabels !== undefined)
    return ticks.map((tick) => ({ at: x(tick), text: eventLabels[tick] ?? '' }));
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

export const HEAL_TEXT = 'all faults healed';

/** Returns the position of the end of the fault phase, or null if it is not shown. */
export function findHealX({ model, axis, x, left, width }: Scene): number | null {
  const { healUs, faults } = model.data.head;
  if (healUs === null || faults.length === 0) return null;
  const at = x(axis.ofTime(healUs));
  return at < left || at > left + width ? null : at;
}

function drawHeal(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
  y: number,
): void {
  const at = findHealX(scene);
  if (at === null) return;
  const { palette, layout } = scene;
  context.strokeStyle = palette.future;
  context.setLineDash([2, 4]);
  context.lineWidth = 1.5;
  context.beginPath();
  context.moveTo(at, 0);
  context.lineTo(at, y);
  context.stroke();
  context.setLineDash([]);
  const style = { sizePx: 10.5, color: palette.future };
  labels.add('healed', function* () {
    for (const { top, height } of layout.lanes.toReversed()) {
      yield labels.at(HEAL_TEXT, style, at - 3, top + height - 7, 'end');
      yield labels.at(HEAL_TEXT, style, at + 3, top + height - 7);
    }
  });
}

export const FLAG_SIZE = 14;

/** Draws a numbered flag for each key event, with its text if that fits before the next flag. */
function drawKeyEvents(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
  y: number,
): void {
  const { model, axis, palette, layout, left, width } = scene;
  const { moments = [] } = model.data.head;
  const top = layout.flagTop;
  if (top === null) return;
  const middle = top + FLAG_SIZE / 2;
  const style = { sizePx: 10.5, color: palette.text };
  const flagStyle = {
    ...style,
    color: palette.background,
    fill: { color: palette.text, opacity: 1 },
    badge: { sizePx: FLAG_SIZE, isRound: false },
  };
  let free = left;
  for (const [index, { row, text }] of moments.entries()) {
    const at = scene.x(axis.ofRow(row));
    // A flag on top of the previous one would lend it the wrong text. Its tooltip lists both.
    if (at < free || at > left + width) continue;
    context.strokeStyle = palette.text;
    context.globalAlpha = 0.35;
    context.lineWidth = 1;
    context.beginPath();
    context.moveTo(Math.round(at) + 0.5, top + FLAG_SIZE);
    context.lineTo(Math.round(at) + 0.5, y);
    context.stroke();
    context.globalAlpha = 1;
    const number = String(index + 1);
    const start = at + FLAG_SIZE + (number.length > 1 ? 6 : 2);
    labels.add('moment', () => [
      labels.at(number, flagStyle, at, middle),
      labels.at(number, flagStyle, at, middle, 'end'),
    ]);
    labels.add('moment text', () => [labels.at(text, style, start, middle)]);
    free = start;
  }
}

function drawViolation(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
  y: number,
): void {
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
  labels.avoid(at, 4, 6);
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
