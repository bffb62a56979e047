// The parts that the pictures of load, replicas and histories share.

import type { RunModel } from '../../model/run-model.ts';
import { svg } from '../svg.ts';
import { h, isolateText } from '../../view/dom.ts';
import type { Frame } from '../live-picture.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The root of a picture that is rebuilt when its content changes, without losing focus or clicks. */
export class Surface {
  #root: HTMLElement | undefined;
  #drawn = '';

  /** `fill` gets an empty element that is in the document, so it can measure what it adds. */
  update(
    host: HTMLElement,
    frame: Frame,
    content: unknown,
    fill: (root: HTMLElement) => void,
  ): void {
    const root = (this.#root ??= createRoot());
    const key = JSON.stringify([
      content,
      frame.widthPx,
      frame.heightPx,
      frame.actors,
      frame.selectedNode,
    ]);
    if (root.parentNode !== host) host.replaceChildren(root);
    else if (key === this.#drawn) return;
    this.#drawn = key;
    const focused = root.querySelector<HTMLElement>(':focus')?.dataset['focus'];
    const scrollPx = root.querySelector('.op-plot')?.scrollLeft ?? 0;
    // A host that collapsed during a measurement would make the page scroll.
    const body = h('div');
    root.style.cssText = `width:${frame.widthPx}px;height:${frame.heightPx}px`;
    root.replaceChildren(body);
    fill(body);
    root.querySelector('.op-plot')?.scrollTo(scrollPx, 0);
    if (focused !== undefined)
      root.querySelector<HTMLElement>(`[data-focus="${focused}"]`)?.focus({ preventScroll: true });
  }
}

/** While a run plays, a button is replaced before its click ends, so it acts when it is pressed. */
function createRoot(): HTMLElement {
  const root = h('div', { class: 'flow-picture' });
  root.addEventListener('mousedown', ({ target, button }) => {
    if (button === 0) (target as Element).closest('button')?.click();
  });
  const ignoreRelease = (event: MouseEvent): void => {
    if (event.detail > 0) event.stopPropagation();
  };
  root.addEventListener('click', ignoreRelease, { capture: true });
  return root;
}

/** Draws the button that selects a node. */
export function drawNodeName(
  { names }: RunModel,
  node: number,
  role: string,
  frame: Frame,
  ...details: readonly (Node | false)[]
): HTMLElement {
  const name = names[node] ?? '';
  return h(
    'button',
    {
      class: `flow-node${frame.actors.includes(node) ? ' is-actor' : ''}`,
      'aria-pressed': String(frame.selectedNode === node),
      'data-node': name,
      'data-role': role,
      'data-focus': `node ${node}`,
      onclick: () => {
        frame.select(node);
      },
    },
    h('b', {}, isolateText(name)),
    ...details,
  );
}

/** Draws a Bézier curve with three or four points, and an arrowhead at its end. */
export function drawArrow(points: readonly Point[], style: string, strokePx = 2): SVGElement {
  const [start, ...rest] = points.map(({ x, y }) => `${x} ${y}`);
  const [before, end] = [points.at(-2)!, points.at(-1)!];
  const degrees = (Math.atan2(end.y - before.y, end.x - before.x) * 180) / Math.PI;
  return svg(
    'g',
    { class: `flow-arrow ${style}` },
    svg('path', {
      d: `M${start!}${rest.length === 2 ? 'Q' : 'C'}${rest.join(' ')}`,
      'stroke-width': strokePx,
    }),
    svg('polygon', {
      points: '3,0 -8,-6 -8,6',
      transform: `translate(${end.x} ${end.y}) rotate(${degrees})`,
    }),
  );
}
