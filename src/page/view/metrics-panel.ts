import uPlot from 'uplot';

import type { Store } from '../app/store.ts';
import type { Theme } from '../app/theme.ts';
import { getFaultDefinition } from '../../sim/index.ts';
import { OKABE_ITO, readPalette } from '../draw/palette.ts';
import { measureNameColumn } from '../draw/scene.ts';
import { computeMetrics, type Metrics } from '../model/metrics.ts';
import type { MetricData } from '../../report/html/report-data.ts';
import { byId, h, replace } from './dom.ts';

const CHART_HEIGHT = 132;
const RIGHT = 14;
/** If fewer data points than this are in view, opening the tab zooms out to the whole run. */
const MIN_POINTS = 12;

interface Line {
  readonly label: string;
  readonly color: string;
  readonly dash?: readonly number[];
  readonly values: readonly (number | null)[];
}

/** A line style for each node. Dash patterns distinguish lines when the colors repeat. */
const NODE_LINES: readonly Pick<Line, 'color' | 'dash'>[] = [[], [6, 3], [2, 2]].flatMap((dash) =>
  [OKABE_ITO.blue, OKABE_ITO.vermillion, OKABE_ITO.green, OKABE_ITO.purple, OKABE_ITO.orange].map(
    (color) => ({ color, dash }),
  ),
);

/** Renders all metrics of the run with their descriptions. */
function renderMetricTable(runMetrics: readonly MetricData[]): HTMLElement {
  return h(
    'details',
    { 'data-testid': 'figures', class: 'figures' },
    h('summary', {}, `All ${runMetrics.length} metrics of this run`),
    h(
      'table',
      {},
      h(
        'tbody',
        {},
        ...runMetrics.map(({ name, value, sentence }) =>
          h('tr', {}, h('th', { scope: 'row' }, name), h('td', {}, value), h('td', {}, sentence)),
        ),
      ),
    ),
  );
}

/**
 * The Metrics tab. Its charts share the time range of the diagram, and show faults and the cursor.
 */
export class MetricsPanel {
  readonly #store: Store;
  #charts: uPlot[] = [];
  #renderedRun: unknown = null;
  #metrics: Metrics | null = null;
  /** A note that appears when the charts show only part of the run. */
  readonly #rangeNote: HTMLElement = h('p', {});

  constructor(store: Store, theme: Theme) {
    this.#store = store;
    store.listen((state, before) => {
      if (state.tab !== 'metrics') return;
      if (this.#renderedRun !== store.current) this.#build();
      // Zoom out when the user switches here from a narrow view. A link that opens this tab keeps
      // its range.
      if (before.tab !== 'metrics' && this.#pointsInView() < MIN_POINTS) this.#showAll();
      this.#follow();
    });
    theme.listen(() => {
      this.#renderedRun = null;
      if (store.state.tab === 'metrics') {
        this.#build();
        this.#follow();
      }
    });
    new ResizeObserver(() => {
      for (const chart of this.#charts) chart.setSize({ width: this.#width, height: CHART_HEIGHT });
    }).observe(byId('diagram'));
  }

  /** Returns the x coordinate of a time in each chart. Tests use this to check the alignment. */
  positions(us: number): number[] {
    return this.#charts.map((chart) => chart.valToPos(us / 1_000_000, 'x') + chart.over.offsetLeft);
  }

  get #width(): number {
    return byId('diagram').clientWidth;
  }

  #build(): void {
    this.#renderedRun = this.#store.current;
    for (const chart of this.#charts) chart.destroy();
    this.#charts = [];
    const { model } = this.#store.current;
    const metrics = computeMetrics(model);
    this.#metrics = metrics;
    const box = h('div', { class: 'charts' });
    const { text = [], outages = [] } = model.data.head.impact ?? {};
    replace(
      byId('panel-metrics'),
      ...text.map((line) => h('p', { class: 'impact' }, line)),
      outages.length > 0 && h('p', {}, 'The gray bars under the charts are outages.'),
      this.#rangeNote,
      box,
    );
    const { dark } = readPalette(box);
    const black = dark ? '#e8e8e8' : OKABE_ITO.black;
    this.#add(box, 'operations / s', metrics, [
      { label: 'ok', color: OKABE_ITO.green, values: metrics.ok },
      { label: 'failed', color: OKABE_ITO.vermillion, dash: [6, 3], values: metrics.fail },
      { label: 'unknown', color: OKABE_ITO.orange, dash: [2, 2], values: metrics.unknown },
    ]);
    this.#addSide(box, 'larger', metrics);
    this.#addSide(box, 'smaller', metrics);
    this.#add(box, 'latency, ms', metrics, [
      { label: 'p50', color: OKABE_ITO.blue, values: metrics.p50 },
      { label: 'p95', color: OKABE_ITO.sky, dash: [8, 3], values: metrics.p95 },
      { label: 'p99', color: OKABE_ITO.purple, dash: [4, 3], values: metrics.p99 },
      { label: 'max', color: black, dash: [1, 3], values: metrics.max },
    ]);
    if (metrics.staleness.some((value) => (value ?? 0) > 0))
      this.#add(box, 'read staleness (time since the value was overwritten), ms', metrics, [
        { label: 'stalest read', color: OKABE_ITO.vermillion, values: metrics.staleness },
      ]);
    for (const { name, nodes } of metrics.series)
      this.#add(
        box,
        name,
        metrics,
        nodes.map(({ name: label, values }, at) => ({
          label,
          values,
          ...NODE_LINES[at % NODE_LINES.length]!,
        })),
      );
    this.#add(box, 'messages in flight', metrics, [
      { label: 'in flight', color: OKABE_ITO.blue, values: metrics.inFlight },
    ]);
    if (metrics.leadingRoles.length > 0)
      this.#add(
        box,
        'nodes by role',
        metrics,
        metrics.leadingRoles.map(({ role, values }, at) => ({
          label: role,
          values,
          ...NODE_LINES[at % NODE_LINES.length]!,
        })),
      );
    const { figures: runMetrics = [] } = model.data.head;
    if (runMetrics.length > 0) byId('panel-metrics').append(renderMetricTable(runMetrics));
  }

  /** Adds a chart of the requests that were sent to one side of a partition. */
  #addSide(box: HTMLElement, side: 'larger' | 'smaller', metrics: Metrics): void {
    const requests = metrics[side];
    if (requests === null) return;
    const sideName = side === 'larger' ? 'the larger side' : 'the smaller side';
    this.#add(box, `partition: requests / s to ${sideName}, by start time`, metrics, [
      { label: 'succeeded', color: OKABE_ITO.green, values: requests.answered },
      { label: 'rejected', color: OKABE_ITO.vermillion, dash: [6, 3], values: requests.refused },
      {
        label: 'no response during the partition',
        color: OKABE_ITO.orange,
        dash: [2, 2],
        values: requests.unanswered,
      },
    ]);
  }

  #add(box: HTMLElement, title: string, { times }: Metrics, lines: readonly Line[]): void {
    const palette = readPalette(box);
    const grid = { stroke: palette.line, width: 1 };
    const axis = { stroke: palette.text, grid, ticks: grid, font: '11px system-ui, sans-serif' };
    const metric = h('figure', {}, h('figcaption', {}, title));
    box.append(metric);
    const chart = new uPlot(
      {
        width: this.#width,
        height: CHART_HEIGHT,
        padding: [6, RIGHT, 0, 0],
        cursor: { sync: { key: 'run' }, drag: { x: false, y: false } },
        legend: { live: true },
        scales: {
          x: { time: false },
          y: { range: (_chart, _low, high) => [0, Math.max(1, high * 1.08)] },
        },
        axes: [
          {
            ...axis,
            size: 24,
            values: (_chart, ticks) => ticks.map((tick) => `${Number(tick.toFixed(6))} s`),
          },
          { ...axis, size: measureNameColumn(this.#store.current.model.names) },
        ],
        series: [
          { label: 's' },
          ...lines.map(({ label, color, dash }) => ({
            label,
            stroke: color,
            width: 1.6,
            dash: [...(dash ?? [])],
            points: { size: 4 },
            spanGaps: false,
          })),
        ],
        hooks: {
          drawClear: [
            (one) => {
              this.#drawBands(one);
            },
          ],
          draw: [
            (one) => {
              this.#drawCursor(one);
            },
          ],
        },
      },
      [[...times], ...lines.map(({ values }) => [...values])] as uPlot.AlignedData,
      metric,
    );
    chart.over.addEventListener('click', () => {
      const seconds = chart.posToVal(chart.cursor.left ?? 0, 'x');
      const row = this.#store.current.model.firstAt(seconds * 1_000_000);
      this.#store.moveTo(Math.min(row, this.#store.current.model.count - 1));
    });
    this.#charts.push(chart);
  }

  #pointsInView(): number {
    const { from, to, axis } = this.#store.state;
    const line = this.#store.current.axis(axis);
    return (line.timeAt(to) - line.timeAt(from)) / this.#metrics!.binUs;
  }

  #showAll(): void {
    this.#store.set({ from: 0, to: this.#store.current.axis(this.#store.state.axis).end });
  }

  #follow(): void {
    const { from, to, axis } = this.#store.state;
    const line = this.#store.current.axis(axis);
    const [min, max] = [line.timeAt(from) / 1_000_000, line.timeAt(to) / 1_000_000];
    const end = line.timeAt(line.end) / 1_000_000;
    this.#rangeNote.hidden = max - min >= end * 0.99;
    replace(
      this.#rangeNote,
      `Zoomed to the diagram's range: ${min.toFixed(3)}–${max.toFixed(3)} s of ${end.toFixed(3)} s. `,
      h(
        'button',
        {
          class: 'small',
          onclick: () => {
            this.#showAll();
          },
        },
        'Show the whole run',
      ),
    );
    for (const chart of this.#charts) chart.setScale('x', { min, max });
  }

  #drawBands(chart: uPlot): void {
    const { model } = this.#store.current;
    const { ctx, bbox } = chart;
    const palette = readPalette(chart.root);
    const at = (us: number): number =>
      Math.max(
        bbox.left,
        Math.min(bbox.left + bbox.width, chart.valToPos(us / 1_000_000, 'x', true)),
      );
    ctx.save();
    for (const { kind, startUs, endUs, effect } of model.data.head.faults) {
      if (startUs === null || getFaultDefinition(kind).harmless === true) continue;
      const [from, to] = [at(startUs), at(endUs ?? model.endUs)];
      ctx.globalAlpha = effect > 0 ? 0.22 : 0.08;
      ctx.fillStyle = palette.sides[0]!;
      ctx.fillRect(from, bbox.top, Math.max(1, to - from), bbox.height);
    }
    ctx.globalAlpha = 0.7;
    ctx.fillStyle = palette.faint;
    for (const [fromUs, toUs] of this.#store.current.model.data.head.impact?.outages ?? [])
      ctx.fillRect(at(fromUs), bbox.top + bbox.height - 5, Math.max(1, at(toUs) - at(fromUs)), 5);
    ctx.restore();
  }

  #drawCursor(chart: uPlot): void {
    const { cursor } = this.#store.state;
    if (cursor < 0) return;
    const { ctx, bbox } = chart;
    const x = chart.valToPos(this.#store.current.model.timeUs(cursor) / 1_000_000, 'x', true);
    if (x < bbox.left || x > bbox.left + bbox.width) return;
    ctx.save();
    ctx.strokeStyle = readPalette(chart.root).cursor;
    ctx.lineWidth = 1.5 * devicePixelRatio;
    ctx.beginPath();
    ctx.moveTo(x, bbox.top);
    ctx.lineTo(x, bbox.top + bbox.height);
    ctx.stroke();
    ctx.restore();
  }
}
