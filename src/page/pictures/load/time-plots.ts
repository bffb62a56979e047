import type { TimeBins } from '../../../report/text/series-peaks.ts';
import { findRoundTicks } from '../../draw/axis-line.ts';
import { isInstantaneous } from '../../layout/fault-rows.ts';
import type { RunModel } from '../../model/run-model.ts';
import type { Chart } from './charts.ts';
import {
  createFrame,
  drawCaption,
  drawChart,
  drawTimeAxis,
  formatValue,
  type Decoration,
  type Frame as Axis,
} from './draw-chart.ts';
import { svg } from '../svg.ts';
import { t } from '../../texts/translate.ts';
import { h } from '../../view/dom.ts';
import type { Frame } from '../live-picture.ts';

const MIN_CHART_PX = 54;
const MAX_CHART_PX = 160;
const TICK_DISTANCE_PX = 60;

/** Draws plots on one time axis, up to the cursor. A click on a plot moves the cursor. */
export class TimePlots {
  readonly axis: Axis;
  readonly #model: RunModel;
  readonly #bins: TimeBins;
  readonly #frame: Frame;

  constructor(model: RunModel, bins: TimeBins, frame: Frame) {
    this.axis = createFrame(bins, frame.widthPx);
    this.#model = model;
    this.#bins = bins;
    this.#frame = frame;
  }

  /** Fills the rest of the frame with the charts that fit, at least `minCount`, and the axis. */
  appendCharts(parent: HTMLElement, charts: readonly Chart[], minCount: number): void {
    const { fromUs, stepUs, count } = this.#bins;
    const past = Math.max(0, Math.floor((this.#frame.timeUs - fromUs) / stepUs));
    const shown = charts.map((chart) => ({
      ...chart,
      lines: chart.lines.map((line) => ({ ...line, values: line.values.slice(0, past) })),
    }));
    const captions = shown.map(drawLiveCaption);
    const hasFault = this.#model.data.head.faults.some(({ startUs }) => startUs !== null);
    if (hasFault)
      (parent.querySelector('.load-caption') ?? captions[0])?.append(
        h('span', {}, h('i', { class: 'is-fault' }), t('fault')),
      );
    const tickCount = Math.max(2, (this.axis.rightPx - this.axis.leftPx) / TICK_DISTANCE_PX);
    parent.append(
      ...captions,
      drawTimeAxis(findRoundTicks(fromUs, fromUs + count * stepUs, tickCount), this.axis),
    );
    const getSharePx = (): number =>
      Math.floor((this.#frame.heightPx - parent.offsetHeight - 1) / captions.length);
    while (captions.length > minCount && getSharePx() < MIN_CHART_PX) captions.pop()!.remove();
    const heightPx = Math.min(MAX_CHART_PX, Math.max(MIN_CHART_PX, getSharePx()));
    for (const [index, caption] of captions.entries())
      caption.after(
        this.#listen(
          drawChart(shown[index]!, this.axis, heightPx, (topPx, bottomPx) =>
            this.#decorate(topPx, bottomPx),
          ),
        ),
      );
  }

  drawStrip(heightPx: number, shapes: readonly SVGElement[]): SVGElement {
    const { behind, inFront } = this.#decorate(0, heightPx);
    return this.#listen(
      svg(
        'svg',
        { width: this.axis.widthPx, height: heightPx, 'aria-hidden': 'true' },
        ...behind,
        ...shapes,
        ...inFront,
      ),
    );
  }

  #decorate(topPx: number, bottomPx: number): Decoration {
    const [{ toX }, { timeUs }] = [this.axis, this.#frame];
    const bands = this.#model.data.head.faults
      .filter(({ startUs }) => startUs !== null && startUs <= timeUs)
      .map((fault) => {
        const x = toX(fault.startUs!);
        const endPx = isInstantaneous(fault) ? x : toX(Math.min(timeUs, fault.endUs ?? timeUs));
        return svg('rect', {
          x,
          y: topPx,
          width: Math.max(2, endPx - x),
          height: bottomPx - topPx,
        });
      });
    return {
      behind: [svg('g', { class: 'load-bands' }, ...bands)],
      inFront: [svg('path', { class: 'flow-cursor', d: `M${toX(timeUs)} ${topPx}V${bottomPx}` })],
    };
  }

  #listen(plot: SVGElement): SVGElement {
    const { fromUs, stepUs, count } = this.#bins;
    plot.addEventListener('mousedown', ({ clientX }) => {
      const { left, width } = plot.getBoundingClientRect();
      const bin =
        (((clientX - left) * this.axis.widthPx) / width - this.axis.leftPx) / this.axis.binPx;
      this.#frame.seek(Math.round(fromUs + Math.max(0, Math.min(count, bin)) * stepUs));
    });
    return plot;
  }
}

/** A single line without a label needs no legend, and shows its current value instead. */
function drawLiveCaption(chart: Chart): HTMLElement {
  if (chart.lines[0]?.label !== '') return drawCaption(chart);
  const caption = drawCaption({ ...chart, lines: [] });
  const value = chart.lines[0].values.at(-1) ?? null;
  // The diagram has the current hit rate, which it averages over a longer time.
  if (chart.unit !== 'percent')
    caption.append(h('span', {}, value === null ? '–' : formatValue(value, chart.unit)));
  return caption;
}
