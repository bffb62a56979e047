import type { FigureSeries } from '../../../protocols/index.ts';
import type { TimeBins } from '../../../report/text/series-peaks.ts';
import { findRoundTicks, formatTick } from '../../draw/axis-line.ts';
import { h, isolateText } from '../../view/dom.ts';
import { svg } from '../svg.ts';
import type { Chart, Line } from './charts.ts';
import { findMax, formatLatency, formatRounded } from './load-format.ts';

/** The horizontal layout that all charts share. */
export interface Frame {
  readonly widthPx: number;
  readonly leftPx: number;
  readonly rightPx: number;
  readonly binPx: number;
  /** Clamps to the plot area. */
  readonly toX: (timeUs: number) => number;
}

export interface Decoration {
  readonly behind: readonly SVGElement[];
  readonly inFront: readonly SVGElement[];
}

/** Room for half of a tick label above and below the plot area. */
const PADDING_PX = 8;
const LEFT_PX = 62;
const RIGHT_PX = 26;
const AXIS_PX = 18;
const HEADROOM = 1.05;
const MIN_TICK_DISTANCE_PX = 17;

export function formatValue(value: number, unit: FigureSeries['unit']): string {
  if (unit === 'us') return formatLatency(value);
  // Longer numbers do not fit beside the axis.
  if (value >= 1_000_000) return `${formatRounded(value / 1_000_000)}M`;
  return `${formatRounded(value, value < 1_000 ? 3 : 4)}${unit === 'percent' ? '%' : ''}`;
}

/** Draws the title and the legend of a chart in one line. */
export function drawCaption({ title, lines, limit }: Chart): HTMLElement {
  const entries: readonly Omit<Line, 'values'>[] = [
    ...lines,
    ...(limit === undefined ? [] : [{ ...limit, style: 'limit' }]),
  ];
  return h(
    'div',
    { class: 'load-caption' },
    h('b', {}, isolateText(title)),
    ...entries.map(({ label, style, isArea = false }) => {
      const sample = isArea
        ? svg('path', { class: `load-area ${style}`, d: 'M4 0H21V10H4Z' })
        : svg('path', { class: `load-line ${style}`, d: 'M1 5H21' });
      const swatch = svg('svg', { width: 22, height: 10, 'aria-hidden': 'true' }, sample);
      return h('span', {}, swatch, isolateText(label));
    }),
  );
}

/** Draws a chart between the shapes that `decorate` returns for its vertical extent. */
export function drawChart(
  { title, unit, lines, limit, axisMax = 0 }: Chart,
  frame: Frame,
  heightPx: number,
  decorate: (topPx: number, bottomPx: number) => Decoration,
): SVGElement {
  const [topPx, bottomPx] = [PADDING_PX, heightPx - PADDING_PX];
  const stacked = stackAreas(lines);
  const peak = findPeak(lines);
  const max = Math.max(peak, axisMax, limit?.value ?? 0, unit === 'percent' ? 100 : 0) * HEADROOM;
  const toY = (value: number): number => bottomPx - (value / max) * (bottomPx - topPx);
  const drawRule = (value: number, style: string): SVGElement =>
    svg('path', { class: style, d: `M${frame.leftPx} ${toY(value)}H${frame.rightPx}` });
  const tickCount = Math.min(4, (bottomPx - topPx) / MIN_TICK_DISTANCE_PX);
  const ticks = findRoundTicks(0, max, Math.max(1, tickCount));
  if (ticks.length === 1) ticks.push(max / HEADROOM);
  const { behind, inFront } = decorate(topPx, bottomPx);
  const label = `${title}, up to ${formatValue(peak, unit)}`;
  return svg(
    'svg',
    { width: frame.widthPx, height: heightPx, role: 'img', 'aria-label': label },
    ...behind,
    ...ticks.flatMap((tick) => [
      drawRule(tick, 'load-grid'),
      svg(
        'text',
        { class: 'load-tick', x: frame.leftPx - 6, y: toY(tick) + 4, 'text-anchor': 'end' },
        tick === 0 ? '0' : formatValue(tick, unit),
      ),
    ]),
    ...stacked.toReversed().map((line) => drawLine(line, frame, toY)),
    limit !== undefined && drawRule(limit.value, 'load-line limit'),
    ...inFront,
  );
}

export function findPeak(lines: readonly Line[]): number {
  return findMax(stackAreas(lines).flatMap(({ values }) => values));
}

/** Stacks the lines that are areas. */
function stackAreas(lines: readonly Line[]): Line[] {
  let below: Line['values'] = [];
  return lines.map((line) => {
    if (line.isArea !== true) return line;
    below = line.values.map((value, bin) => (value ?? 0) + (below[bin] ?? 0));
    return { ...line, values: below };
  });
}

/** Draws steps, because a value describes its whole bin. A bin without a value leaves a gap. */
function drawLine(
  { style, values, isArea = false }: Line,
  { leftPx, binPx }: Frame,
  toY: (value: number) => number,
): SVGElement {
  const steps = values.map((value, bin) => {
    if (value === null) return '';
    const [x, y] = [leftPx + bin * binPx, toY(value)].map((px) => px.toFixed(1));
    const start = (values[bin - 1] ?? null) === null ? `M${x!} ${y!}` : `V${y!}`;
    return `${start}H${(leftPx + (bin + 1) * binPx).toFixed(1)}`;
  });
  const path = steps.join('');
  return isArea && path !== ''
    ? svg('path', { class: `load-area ${style}`, d: `${path}V${toY(0)}H${leftPx}Z` })
    : svg('path', { class: `load-line ${style}`, d: path });
}

export function createFrame({ fromUs, stepUs, count }: TimeBins, widthPx: number): Frame {
  const rightPx = widthPx - RIGHT_PX;
  const binPx = (rightPx - LEFT_PX) / count;
  const toX = (timeUs: number): number =>
    LEFT_PX + binPx * Math.min(count, Math.max(0, (timeUs - fromUs) / stepUs));
  return { widthPx, leftPx: LEFT_PX, rightPx, binPx, toX };
}

export function drawTimeAxis(ticksUs: readonly number[], { widthPx, toX }: Frame): SVGElement {
  const stepUs = (ticksUs[1] ?? 0) - (ticksUs[0] ?? 0);
  const labels = ticksUs.map((timeUs) =>
    svg(
      'text',
      { class: 'load-tick', x: toX(timeUs), y: 12, 'text-anchor': 'middle' },
      formatTick(timeUs, stepUs),
    ),
  );
  return svg('svg', { width: widthPx, height: AXIS_PX }, ...labels);
}
