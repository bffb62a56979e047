import { fillStateStyle, type StateStyleName } from '../draw/state-styles.ts';
import { prepareCanvas } from './canvas.ts';
import { h } from './dom.ts';

/** Draws a legend sample with the same function as the lanes, so that the two always match. */
export function createStateSwatch(tone: StateStyleName): HTMLElement {
  return createSwatch(22, 12, (context) => {
    fillStateStyle(context, tone, 0, 0, 22, 12);
  });
}

export function createSwatch(
  width: number,
  height: number,
  draw: (context: CanvasRenderingContext2D) => void,
): HTMLElement {
  const canvas = h('canvas', { class: 'swatch', 'aria-hidden': 'true' });
  draw(prepareCanvas(canvas, width, height));
  return canvas;
}
