// Overview: The opening picture of a run under load: time charts on one axis, below its faults and
// state changes. `charts.ts` and `annotations.ts` choose what to show, `explain-outcome.ts` and
// `explain-cause.ts` put it into words, and this file assembles the drawing.

import type { LoadData } from '../../../load/load-data.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { findRoundTicks, formatTick } from '../../draw/axis-line.ts';
import type { RunModel } from '../../model/run-model.ts';
import { hideTooltip, showTooltip } from '../../view/tooltip.ts';
import type { DrawContext, Picture } from '../picture.ts';
import { measureTextPx, svg, svgButton } from '../svg.ts';
import { layOutAnnotations, type PlacedAnnotation } from './annotation-rows.ts';
import { listAnnotations, type Annotation } from './annotations.ts';
import { listCharts, type Chart } from './charts.ts';
import { drawCaption, drawChart, formatValue, type Decoration, type Frame } from './draw-chart.ts';
import { explainCause } from './explain-cause.ts';
import { explainOutcome } from './explain-outcome.ts';
import { formatTime } from './load-format.ts';

const LEFT_PX = 62;
const RIGHT_PX = 26;
const ROW_PX = 23;
const CAPTION_PX = 18;
const AXIS_PX = 18;
const MAX_HEIGHT_PX = 620;
const MIN_CHART_PX = 52;
const MAX_CHART_PX = 96;
/** The first chart is taller by this factor, because it has the most lines. */
const FIRST_CHART_SCALE = 1.8;
const TICK_DISTANCE_PX = 90;
/** More lines through the charts than this would hide the data. */
const MAX_GUIDES = 14;

export function createLoadPicture({ model }: OpenRun): Picture | null {
  const { load, violationRow, culprit, protocol } = model.data.head;
  if (load === undefined) return null;
  // A capacity alone does not make load the subject of a run that broke a protocol's rule.
  if (violationRow >= 0 && !load.isOpenLoop && protocol !== 'tiers') return null;
  // Healthy rates do not explain a violation, so its cause and the claim come first.
  const isExplained = violationRow < 0 || load.requests.failedByStart.some((count) => count > 0);
  // One stale read is explained by its messages, so the timeline stays on the first screen.
  const charts = listCharts(model, load).slice(0, isExplained || culprit === null ? undefined : 1);
  const annotations = listAnnotations(model, load.bins);
  const sentences = [explainOutcome(load), explainCause(model, load, annotations) ?? ''];
  return {
    label: 'Load over time',
    explanation: isExplained ? sentences.join(' ').trimEnd() : null,
    draw: (context) => drawLoad({ model, load, charts, annotations }, context),
  };
}

interface Content {
  readonly model: RunModel;
  readonly load: LoadData;
  readonly charts: readonly Chart[];
  readonly annotations: readonly Annotation[];
}

function drawLoad(content: Content, { widthPx, select }: DrawContext): Element[] {
  const { load, charts, annotations } = content;
  const { fromUs, stepUs, count } = load.bins;
  const frame = createFrame(load.bins, widthPx);
  const ticksUs = findRoundTicks(
    fromUs,
    fromUs + count * stepUs,
    Math.max(2, (frame.rightPx - frame.leftPx) / TICK_DISTANCE_PX),
  );
  const rows = layOutAnnotations(annotations, { ...frame, measurePx: measureTextPx });
  const freePx = MAX_HEIGHT_PX - rows.length * ROW_PX - charts.length * CAPTION_PX - AXIS_PX;
  const sharePx = freePx / (charts.length - 1 + FIRST_CHART_SCALE);
  const chartPx = Math.min(MAX_CHART_PX, Math.max(MIN_CHART_PX, sharePx));
  return [
    ...rows.map((row) => drawAnnotationRow(row, widthPx, select)),
    ...charts.flatMap((chart, index) => {
      const heightPx = Math.floor(chartPx * (index === 0 ? FIRST_CHART_SCALE : 1));
      const plot = drawChart(chart, frame, heightPx, (topPx, bottomPx) =>
        drawDecoration(annotations, ticksUs, frame, [topPx, bottomPx]),
      );
      listenToPointer(plot, content, frame, select);
      return [drawCaption(chart), plot];
    }),
    drawTimeAxis(ticksUs, frame),
  ];
}

export function createFrame({ fromUs, stepUs, count }: LoadData['bins'], widthPx: number): Frame {
  const rightPx = widthPx - RIGHT_PX;
  const binPx = (rightPx - LEFT_PX) / count;
  const toX = (timeUs: number): number =>
    LEFT_PX + binPx * Math.min(count, Math.max(0, (timeUs - fromUs) / stepUs));
  return { widthPx, leftPx: LEFT_PX, rightPx, binPx, toX };
}

function drawAnnotationRow(
  row: readonly PlacedAnnotation[],
  widthPx: number,
  select: DrawContext['select'],
): SVGElement {
  const buttons = row.map(({ annotation: { labels, tone, row: traceRow }, bar, label }) =>
    svgButton(
      labels[0]!,
      () => {
        select(traceRow);
      },
      svg('rect', {
        class: `load-bar ${tone}`,
        x: bar[0],
        y: 16,
        width: bar[1] - bar[0],
        height: 6,
      }),
      label !== null && svg('text', { x: label.extent[0], y: 12 }, label.text),
    ),
  );
  return svg('svg', { width: widthPx, height: ROW_PX }, ...buttons);
}

/** Draws the time grid, a band for each fault, and a line for each other annotation. */
function drawDecoration(
  annotations: readonly Annotation[],
  ticksUs: readonly number[],
  { toX }: Frame,
  [topPx, bottomPx]: readonly [number, number],
): Decoration {
  const drawGuide = (timeUs: number, style: string): SVGElement =>
    svg('path', { class: style, d: `M${toX(timeUs)} ${topPx}V${bottomPx}` });
  const bands = annotations
    .filter(({ tone }) => tone === 'fault')
    .map(({ fromUs, toUs }) => {
      const width = Math.max(2, toX(toUs) - toX(fromUs));
      return svg('rect', { x: toX(fromUs), y: topPx, width, height: bottomPx - topPx });
    });
  const guides = annotations.filter(({ kind }) => kind !== 'fault').slice(0, MAX_GUIDES);
  return {
    behind: [
      svg('g', { class: 'load-bands' }, ...bands),
      ...ticksUs.map((timeUs) => drawGuide(timeUs, 'load-grid')),
    ],
    inFront: guides.map(({ fromUs }) => drawGuide(fromUs, 'load-guide')),
  };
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

/** Shows the values of all charts at the pointer. A click selects that time in the timeline. */
function listenToPointer(
  plot: SVGElement,
  { model, load: { bins }, charts }: Content,
  { leftPx, binPx }: Frame,
  select: DrawContext['select'],
): void {
  const findPosition = ({ clientX }: MouseEvent): number =>
    (clientX - plot.getBoundingClientRect().left - leftPx) / binPx;
  const toTimeUs = (position: number): number => bins.fromUs + position * bins.stepUs;
  plot.addEventListener('pointermove', (event) => {
    const bin = Math.max(0, Math.min(bins.count - 1, Math.floor(findPosition(event))));
    const period = [bin, bin + 1].map((edge) => formatTime(toTimeUs(edge), bins.stepUs / 10));
    const values = charts.map((chart) => describeBin(chart, bin));
    showTooltip([period.join(' to '), ...values].join('\n'), event);
  });
  plot.addEventListener('pointerleave', hideTooltip);
  plot.addEventListener('click', (event) => {
    hideTooltip();
    select(Math.min(model.count - 1, model.firstAt(toTimeUs(findPosition(event)))));
  });
}

function describeBin({ title, unit, lines }: Chart, bin: number): string {
  const values = lines.map(({ label, values: { [bin]: value = null } }) =>
    value === null ? `${label} –` : `${label} ${formatValue(value, unit)}`,
  );
  return `${title}: ${values.join(', ')}`;
}
