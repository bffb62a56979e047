import type { LaneAppearance } from '../../report/html/report-data.ts';
import { OKABE_ITO } from './palette.ts';

export type StateStyleName = LaneAppearance['tone'];

interface StateStyle {
  readonly color: string;
  /** The pattern that identifies the style without relying on color. */
  readonly pattern: 'solid' | 'stripes' | 'dots' | 'plain' | 'cross' | 'bars';
  /** The color of text that is drawn on top. */
  readonly ink: 'dark' | 'light' | 'page';
  readonly opacity: number;
}

export const STATE_STYLES: Readonly<Record<StateStyleName, StateStyle>> = {
  lead: { color: OKABE_ITO.blue, pattern: 'solid', ink: 'light', opacity: 1 },
  bid: { color: OKABE_ITO.orange, pattern: 'stripes', ink: 'dark', opacity: 1 },
  bound: { color: OKABE_ITO.purple, pattern: 'bars', ink: 'dark', opacity: 1 },
  rest: { color: OKABE_ITO.sky, pattern: 'plain', ink: 'page', opacity: 0.28 },
  off: { color: '#8a8a8a', pattern: 'dots', ink: 'page', opacity: 0.5 },
  down: { color: '#6b6b6b', pattern: 'cross', ink: 'page', opacity: 0.55 },
};

/**
 * Fills a rectangle with the color and pattern of a state style. The legend uses the same function.
 */
export function fillStateStyle(
  context: CanvasRenderingContext2D,
  tone: StateStyleName,
  x: number,
  y: number,
  width: number,
  height: number,
): void {
  const { color, pattern, opacity } = STATE_STYLES[tone];
  const isDown = pattern === 'cross';
  fillPattern(context, { color, pattern, opacity: isDown ? 0.12 : opacity }, x, y, width, height);
}

/** Fills a rectangle with a color and draws a pattern over it. */
export function fillPattern(
  context: CanvasRenderingContext2D,
  { color, pattern, opacity }: Pick<StateStyle, 'color' | 'pattern' | 'opacity'>,
  x: number,
  y: number,
  width: number,
  height: number,
): void {
  context.save();
  context.beginPath();
  context.rect(x, y, width, height);
  context.clip();
  context.globalAlpha = opacity;
  context.fillStyle = color;
  context.fillRect(x, y, width, height);
  context.globalAlpha = 1;
  drawPattern(context, pattern, x, y, width, height);
  context.restore();
}

/**
 * Draws a pattern over a rectangle that the caller has clipped to. The pattern is anchored to the
 * canvas, so that adjacent rectangles line up.
 */
export function drawPattern(
  context: CanvasRenderingContext2D,
  pattern: StateStyle['pattern'],
  x: number,
  y: number,
  width: number,
  height: number,
): void {
  if (pattern === 'solid' || pattern === 'plain') return;
  // The cross pattern has almost no fill behind it, so it uses a gray that also shows in the dark
  // theme.
  context.strokeStyle = pattern === 'cross' ? 'rgba(128, 128, 128, 0.6)' : 'rgba(0, 0, 0, 0.32)';
  context.fillStyle = 'rgba(0, 0, 0, 0.4)';
  context.lineWidth = 1;
  context.beginPath();
  const step = pattern === 'bars' ? 5 : 7;
  for (let at = Math.floor((x - height) / step) * step; at < x + width + height; at += step) {
    if (pattern === 'dots') {
      context.rect(at, y + height * 0.3, 1.5, 1.5);
      context.rect(at + step / 2, y + height * 0.7, 1.5, 1.5);
    } else if (pattern === 'bars') {
      context.moveTo(at + 0.5, y);
      context.lineTo(at + 0.5, y + height);
    } else {
      context.moveTo(at, y + height);
      context.lineTo(at + height, y);
      if (pattern === 'cross') {
        context.moveTo(at, y);
        context.lineTo(at + height, y + height);
      }
    }
  }
  if (pattern === 'dots') context.fill();
  else context.stroke();
}
