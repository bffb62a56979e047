import { countLeading } from '../../../util/index.ts';
import { findRoundTicks, formatTick } from '../../draw/axis-line.ts';
import { LINE_PX, splitRow, type Box, type Sketch } from './sketch.ts';

/** A count that grows over time. */
export interface Tally {
  readonly label: string;
  readonly classes: string;
  /** The time of each increment, in order. */
  readonly timesUs: readonly number[];
  /** The top of the scale, which compared runs share. */
  readonly maxCount: number;
}

const PX_PER_TICK = 110;
const SAMPLES = 120;

/** Draws the cursor and an axis up to the lesson's last step. Returns the x of a past time. */
export function drawTimeAxis(
  sketch: Sketch,
  plot: Box,
  fromUs: number,
): (timeUs: number) => number {
  const { timeUs, stepsUs } = sketch.frame;
  const lengthUs = 1.04 * (Math.max(fromUs + 1_000, timeUs, ...stepsUs) - fromUs);
  const toX = (us: number): number => plot.x + (plot.width * Math.max(0, us - fromUs)) / lengthUs;
  const bottom = plot.y + plot.height;
  const ticks = findRoundTicks(fromUs, fromUs + lengthUs, Math.max(4, plot.width / PX_PER_TICK));
  const stepUs = ticks.length > 1 ? ticks[1]! - ticks[0]! : (ticks[0] ?? 1_000);
  for (const us of ticks) {
    const x = toX(us);
    sketch.path(`M${x} ${plot.y}V${bottom}`, 'rule');
    if (x > 24 && x < plot.x + plot.width - 24)
      sketch.text({ x, y: bottom + 10 }, [formatTick(us, stepUs), 'middle muted'], PX_PER_TICK);
  }
  sketch.path(`M${plot.x} ${bottom}h${plot.width}`, 'rule');
  sketch.path(`M${toX(timeUs)} ${plot.y}V${bottom}`, 'pink');
  return (us) => toX(Math.min(us, timeUs));
}

/** Draws running counts side by side. */
export function drawTallies(
  sketch: Sketch,
  area: Box,
  tallies: readonly Tally[],
  fromUs: number,
): void {
  const { timeUs } = sketch.frame;
  for (const [index, box] of splitRow(area, tallies.length).entries()) {
    const { label, classes, timesUs, maxCount } = tallies[index]!;
    const countAt = (us: number): number => countLeading(timesUs, (other) => other <= us);
    const plot = { ...box, y: box.y + LINE_PX + 3, height: box.height - 2 * LINE_PX - 6 };
    const toX = drawTimeAxis(sketch, plot, fromUs);
    const bottom = plot.y + plot.height;
    const points = Array.from({ length: SAMPLES + 1 }, (_, sample) => {
      const us = fromUs + ((timeUs - fromUs) * sample) / SAMPLES;
      return `L${toX(us)} ${bottom - (plot.height * countAt(us)) / Math.max(1, maxCount)}`;
    });
    sketch.path(`M${plot.x} ${bottom}${points.join('')}V${bottom}z`, `tile ${classes}`);
    sketch.text(
      { x: box.x, y: box.y + 8 },
      [`${label}: ${countAt(timeUs)}`, `strong ${classes}`],
      box.width,
    );
  }
}
