import { getOrCreate } from '../../../util/index.ts';
import { fitText, measureTextPx, svg } from '../svg.ts';

/** The text of this picture is 13 px high, and `measureTextPx` assumes 12 px. */
const FONT_SCALE = 13 / 12;
const MAX_CACHED_WIDTHS = 5_000;
const TERM_COLORS = 6;
const AREA_COLORS = 4;

const widthsPx = new Map<string, number>();

/** Measuring reads the page's style, which is too slow to repeat in every frame. */
export function measurePx(text: string): number {
  if (widthsPx.size > MAX_CACHED_WIDTHS) widthsPx.clear();
  return getOrCreate(widthsPx, text, () => measureTextPx(text) * FONT_SCALE);
}

/** Draws a text that is vertically centered on `y`, and shortens it to `maxPx`. */
export function drawText(
  x: number,
  y: number,
  text: string,
  classes = '',
  maxPx = Infinity,
): SVGElement {
  const attributes = { x, y: y + 4.5, class: classes };
  if (measurePx(text) <= maxPx) return svg('text', attributes, text);
  return svg(
    'text',
    attributes,
    fitText(text, Math.max(0, maxPx) / FONT_SCALE),
    svg('title', {}, text),
  );
}

export function drawBox(
  x: number,
  y: number,
  width: number,
  height: number,
  classes: string,
): SVGElement {
  return svg('rect', { x, y, width: Math.max(0, width), height, rx: 3, class: classes });
}

export function getTermClass(term: number): string {
  return `hue-${term % TERM_COLORS}`;
}

export function getAreaClass(area: number): string {
  return `region region-${area % AREA_COLORS}`;
}
