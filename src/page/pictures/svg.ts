import { escapeControls, h } from '../view/dom.ts';

type Attributes = Readonly<Record<string, string | number>>;
type Child = Node | string | null | false;

/** The font size of SVG text. It must match `opening.css`. */
const FONT_PX = 12;

/** Creates an SVG element. Strings become text, with control characters escaped. */
export function svg(
  tag: keyof SVGElementTagNameMap,
  attributes: Attributes = {},
  ...children: readonly Child[]
): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  for (const child of children)
    if (child !== null && child !== false)
      element.append(typeof child === 'string' ? escapeControls(child) : child);
  return element;
}

/** Wraps shapes in a button for the pointer and the keyboard. `label` is also its tooltip. */
export function svgButton(
  label: string,
  act: () => void,
  ...children: readonly Child[]
): SVGElement {
  const button = svg('g', { role: 'button', tabindex: 0 }, svg('title', {}, label), ...children);
  button.addEventListener('click', act);
  button.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    act();
  });
  return button;
}

let ruler: CanvasRenderingContext2D | undefined;

/** Returns the width of a text in an opening picture. */
export function measureTextPx(text: string, isBold = false): number {
  ruler ??= h('canvas').getContext('2d')!;
  ruler.font = `${isBold ? 'bold ' : ''}${FONT_PX}px ${getComputedStyle(document.body).fontFamily}`;
  return Math.ceil(ruler.measureText(escapeControls(text)).width);
}

/** Shortens a text with an ellipsis until it fits. */
export function fitText(text: string, maxWidthPx: number): string {
  if (measureTextPx(text) <= maxWidthPx) return text;
  let length = Math.min(text.length, Math.floor(maxWidthPx / 3));
  while (length > 0 && measureTextPx(`${text.slice(0, length)}…`) > maxWidthPx) length -= 1;
  return `${text.slice(0, length)}…`;
}
