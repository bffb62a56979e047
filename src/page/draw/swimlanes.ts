import { countLeading } from '../../util/index.ts';
import type { ClockPoint, LaneAppearance } from '../../report/html/report-data.ts';
import type { Lane } from '../layout/lanes.ts';
import { describeFold, formatNodeRanges } from '../model/lane-folds.ts';
import type { Outage } from '../model/outages.ts';
import type { LabelLayer } from './labels.ts';
import { clampX, getLane, rowX, type Scene } from './scene.ts';
import { OKABE_ITO } from './palette.ts';
import { drawPattern, fillPattern, fillStateStyle, STATE_STYLES } from './state-styles.ts';

/** A visible period in which a node's state looked the same, in pixels. */
interface VisibleSegment {
  readonly from: number;
  readonly to: number;
  readonly look: LaneAppearance;
}

/** When several states share a pixel, the one with the highest weight is drawn. */
const WEIGHT: Readonly<Record<LaneAppearance['tone'], number>> = {
  down: 0,
  rest: 1,
  off: 1,
  bound: 2,
  bid: 3,
  lead: 4,
};

/** Segments narrower than this many pixels are drawn without a pattern. */
const NARROW = 2;
/** Height in pixels of the state stripe in a client's lane. */
const STRIPE = 6;
/** A narrower segment fits no label. */
const MIN_LABELED_WIDTH = 12;

/** Draws each node's name, lifeline and state bar, and then crashes, pauses and clock skew. */
export function drawLanes(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
): void {
  const { layout, palette, left, width, model } = scene;
  for (const lane of layout.lanes) {
    context.strokeStyle = palette.line;
    context.lineWidth = 1;
    context.beginPath();
    context.moveTo(0, lane.top + 0.5);
    context.lineTo(left + width, lane.top + 0.5);
    context.moveTo(left, lane.lineY + 0.5);
    context.lineTo(left + width, lane.lineY + 0.5);
    context.stroke();
    labelLane(scene, labels, lane);
    if (lane.fold !== null && lane.fold.kind !== 'alike') continue;
    if (model.data.head.nodes[lane.node]?.kind === 'server')
      drawSegments(context, scene, labels, lane.node);
    else drawClientStripe(context, scene, lane.node);
  }
  drawEpisodes(context, scene, labels);
  drawClocks(context, scene, labels);
}

/** A folded lane has its size below its name, and lists its nodes unless it shows their states. */
function labelLane({ palette, left, width, model }: Scene, labels: LabelLayer, lane: Lane): void {
  const { fold } = lane;
  const addName = (text: string, sizePx: number, color: string, offset: number): void => {
    const style = { sizePx, color };
    const y = lane.top + lane.height / 2 + offset;
    labels.add('node', () => [
      labels.at(labels.truncate(text, style, left - 7), style, left - 6, y, 'end'),
    ]);
  };
  if (fold === null) {
    addName(model.names[lane.node]!, 12, palette.text, 0);
    return;
  }
  const name = fold.kind === 'alike' ? formatNodeRanges(fold.nodes, model.names) : fold.kind;
  addName(name, 12, palette.text, -7);
  addName(`▸ ${fold.nodes.length}`, 10.5, palette.faint, 7);
  if (fold.kind === 'alike') return;
  const style = { sizePx: 10.5, color: palette.text };
  const text = describeFold(fold, model.names);
  const y = lane.barTop + lane.barHeight / 2;
  labels.add('node', () => [
    labels.at(labels.truncate(text, style, width / 2), style, left + 2, y),
  ]);
}

function drawSegments(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
  node: number,
): void {
  const lane = getLane(scene, node)!;
  const { palette } = scene;
  for (const { from, to, look } of findVisibleSegments(scene, node)) {
    if (look.tone === 'down') continue;
    if (to - from < NARROW) {
      context.fillStyle = STATE_STYLES[look.tone].color;
      context.fillRect(from, lane.barTop, to - from, lane.barHeight);
      continue;
    }
    fillStateStyle(context, look.tone, from, lane.barTop, to - from, lane.barHeight);
    context.fillStyle = palette.line;
    context.fillRect(from, lane.barTop, 1, lane.barHeight);
    if (to - from < MIN_LABELED_WIDTH) continue;
    const texts = [`${look.role} ${look.label}`.trimEnd(), look.label];
    const fill = STATE_STYLES[look.tone];
    const color = { light: '#ffffff', dark: '#000000', page: palette.text }[fill.ink];
    labels.add(look.tone === 'lead' ? 'leading state' : 'state', () =>
      labels.inside(
        texts,
        { sizePx: 10.5, color, fill },
        [from, to],
        lane.barTop + lane.barHeight / 2,
      ),
    );
  }
}

/**
 * Draws a stripe below a client's operations that shows its state, such as waiting for or holding a
 * lock.
 */
function drawClientStripe(context: CanvasRenderingContext2D, scene: Scene, node: number): void {
  const lane = getLane(scene, node)!;
  for (const { from, to, look } of findVisibleSegments(scene, node))
    if (look.tone !== 'down' && look.tone !== 'rest')
      fillStateStyle(context, look.tone, from, lane.barTop + lane.barHeight + 2, to - from, STRIPE);
  drawOverruns(context, scene, node);
}

/** Highlights the periods in which a client acts as the holder of a lock that it has lost. */
function drawOverruns(context: CanvasRenderingContext2D, scene: Scene, node: number): void {
  const { axis, model, x } = scene;
  const lane = getLane(scene, node)!;
  const y = lane.barTop + lane.barHeight + 2;
  for (const overrun of model.data.head.overruns ?? []) {
    if (overrun.node !== node) continue;
    const extent = clampX(scene, x(axis.ofTime(overrun.fromUs)), x(axis.ofTime(overrun.toUs)));
    if (extent === null) continue;
    const [from, to] = extent;
    fillPattern(context, OVERRUN, from, y, to - from, STRIPE);
  }
}

/** The style of a lock overrun, shared with the legend. */
export const OVERRUN = { color: OKABE_ITO.vermillion, pattern: 'cross', opacity: 1 } as const;

export function formatOutage({ kind, reason }: Outage): string {
  return kind === 'down' ? `☠ ${reason}` : 'paused';
}

function drawEpisodes(context: CanvasRenderingContext2D, scene: Scene, labels: LabelLayer): void {
  const { palette } = scene;
  for (const outage of scene.staticLayout.episodes) {
    const { node, kind, fromRow, toRow } = outage;
    const lane = getLane(scene, node);
    const extent = clampX(scene, rowX(scene, fromRow), rowX(scene, toRow));
    if (lane === undefined || extent === null) continue;
    const [from, to] = extent;
    const [top, height] = [lane.top + 1, lane.height - 1];
    context.save();
    context.beginPath();
    context.rect(from, top, to - from, height);
    context.clip();
    context.fillStyle = palette.background;
    context.globalAlpha = kind === 'down' ? 0.88 : 0.3;
    context.fillRect(from, top, to - from, height);
    context.globalAlpha = palette.dark ? 0.9 : 0.5;
    drawPattern(context, kind === 'down' ? 'cross' : 'stripes', from, top, to - from, height);
    context.restore();
    // A client's bar shows its operations, so the label goes on the lifeline.
    const isClient = scene.model.data.head.nodes[node]?.kind === 'client';
    const middle = isClient ? lane.lineY : lane.barTop + lane.barHeight / 2;
    const style = { sizePx: 11, color: palette.text };
    labels.add('outage', () =>
      labels.inside([formatOutage(outage), kind], style, [from + 5, to], middle),
    );
    drawEdges(context, scene, kind, from, toRow < scene.model.count ? to : -1, lane.lineY);
  }
}

/** Marks the start of a crash with a cross, and the start of a pause and either end with a tick. */
function drawEdges(
  context: CanvasRenderingContext2D,
  { palette }: Scene,
  kind: 'down' | 'paused',
  from: number,
  to: number,
  y: number,
): void {
  context.strokeStyle = kind === 'down' ? palette.drop : palette.text;
  context.lineWidth = 2;
  context.beginPath();
  if (kind === 'down') {
    context.moveTo(from - 4, y - 4);
    context.lineTo(from + 4, y + 4);
    context.moveTo(from - 4, y + 4);
    context.lineTo(from + 4, y - 4);
  } else {
    context.moveTo(from, y - 6);
    context.lineTo(from, y + 6);
  }
  if (to >= 0) {
    context.moveTo(to, y - 7);
    context.lineTo(to, y + 7);
  }
  context.stroke();
}

/** Returns the visible periods of clock skew. A folded lane has no single clock to show. */
export function listClockSkews(
  scene: Scene,
): { readonly point: ClockPoint; readonly lane: Lane; readonly extent: [number, number] }[] {
  const { axis, staticLayout, x } = scene;
  return scene.model.data.head.clocks.flatMap((point, index) => {
    const lane = getLane(scene, point.node);
    if ((point.offsetUs === 0 && point.driftPpm === 0) || lane?.fold !== null) return [];
    const endUs = staticLayout.clockEnds[index]!;
    const extent = clampX(scene, x(axis.ofTime(point.timeUs)), x(axis.ofTime(endUs)));
    return extent === null ? [] : [{ point, lane, extent }];
  });
}

/** Draws clock skew as a slanted ruler below the lifeline, labeled with the offset and drift. */
function drawClocks(context: CanvasRenderingContext2D, scene: Scene, labels: LabelLayer): void {
  const { palette } = scene;
  for (const { point, lane, extent } of listClockSkews(scene)) {
    const [from, to] = extent;
    const y = lane.top + lane.height - 4;
    const slant = point.driftPpm === 0 ? 3 : Math.sign(point.driftPpm) * 5;
    context.strokeStyle = palette.sides[2] ?? palette.text;
    context.lineWidth = 1.5;
    context.beginPath();
    for (let x = from; x < to; x += 9) {
      context.moveTo(x, y + 2);
      context.lineTo(x + slant, y - 4);
    }
    context.moveTo(from, y + 2.5);
    context.lineTo(to, y + 2.5);
    context.stroke();
    const style = { sizePx: 10, color: palette.text };
    labels.add('clock', () => labels.inside([formatClockSkew(point)], style, extent, y - 2));
  }
}

/** Formats clock skew, for example `clock +40 ms, 500 ppm fast`. */
export function formatClockSkew({ offsetUs, driftPpm }: ClockPoint): string {
  const offset = offsetUs === 0 ? '' : ` ${offsetUs > 0 ? '+' : ''}${offsetUs / 1_000} ms`;
  const drift =
    driftPpm === 0
      ? ''
      : driftPpm <= -1_000_000
        ? ', frozen'
        : `, ${Math.abs(driftPpm)} ppm ${driftPpm > 0 ? 'fast' : 'slow'}`;
  return `clock${offset}${drift}`;
}

/** Returns the visible state segments of a node, at most one per pixel. */
function findVisibleSegments(scene: Scene, node: number): VisibleSegment[] {
  const segments = scene.staticLayout.segments[node] ?? [];
  const count = countLeading(segments, ({ toRow }) => toRow < scene.firstRow);
  const seen: VisibleSegment[] = [];
  for (let at = count; at < segments.length && segments[at]!.fromRow <= scene.endRow; at += 1) {
    const { fromRow, toRow, look } = segments[at]!;
    const extent = clampX(scene, rowX(scene, fromRow), rowX(scene, toRow));
    if (extent === null) continue;
    const [from, to] = extent;
    const last = seen.at(-1);
    const shares = last !== undefined && to - from <= 1 && last.to - last.from <= 1;
    if (!shares || Math.floor(last.from) !== Math.floor(from)) seen.push({ from, to, look });
    else if (WEIGHT[look.tone] > WEIGHT[last.look.tone])
      seen[seen.length - 1] = { from: last.from, to, look };
  }
  return seen;
}
