import {
  placeLabels,
  type Box,
  type LabelKind,
  type LabelRequest,
} from '../layout/place-labels.ts';
import type { Scene } from './scene.ts';

export interface LabelStyle {
  readonly sizePx: number;
  readonly color: string;
  readonly isBold?: boolean;
  /** A color over the page's background, so that the label blends with the bar that it is on. */
  readonly fill?: { readonly color: string; readonly opacity: number };
  /** Gives the label this height and at least this width, as a flag or a dot. */
  readonly badge?: { readonly sizePx: number; readonly isRound: boolean };
}

/** A text with its box. */
export interface Label extends Box {
  readonly text: string;
  readonly style: LabelStyle;
}

const PADDING_PX = 2;
/** The distance between the positions that a label tries inside a bar. */
const SLIDE_PX = 12;
/** Kinds that are drawn beside the plot area. */
const MARGIN_KINDS: readonly LabelKind[] = ['node', 'tick'];

/**
 * Collects all text of one frame, and draws what fits after everything else. Each label has an
 * opaque background, so no line runs through it.
 */
export class LabelLayer {
  readonly #context: CanvasRenderingContext2D;
  readonly #scene: Scene;
  readonly #requests: LabelRequest<Label>[] = [];
  readonly #symbols: Box[] = [];
  #font = '';

  constructor(context: CanvasRenderingContext2D, scene: Scene) {
    this.#context = context;
    this.#scene = scene;
  }

  /**
   * Requests a label. `listOptions` is called in {@link draw}, and lists its forms and positions,
   * best first.
   */
  add(kind: LabelKind, listOptions: () => Iterable<Label>): void {
    const { left, width, canvasWidth, layout } = this.#scene;
    const across = MARGIN_KINDS.includes(kind) ? { x: 0, width: canvasWidth } : { x: left, width };
    const options = { [Symbol.iterator]: () => listOptions()[Symbol.iterator]() };
    this.#requests.push({ kind, options, bounds: { ...across, y: 0, height: layout.height } });
  }

  /** Keeps labels off a symbol, such as the cross of a dropped message. */
  avoid(x: number, y: number, radius: number): void {
    this.#symbols.push({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius });
  }

  /** Returns a label that starts at `x`, or is centered on it or ends at it. `y` is its middle. */
  at(
    text: string,
    style: LabelStyle,
    x: number,
    y: number,
    align: 'start' | 'center' | 'end' = 'start',
  ): Label {
    this.#setFont(style);
    const { sizePx: badgePx = 0 } = style.badge ?? {};
    const width = Math.max(
      badgePx,
      Math.ceil(this.#context.measureText(text).width) + 2 * PADDING_PX,
    );
    const height = badgePx || Math.floor(style.sizePx) + 2;
    const shift = { start: 0, center: width / 2, end: width }[align];
    // On whole pixels, the two layers of the background leave no fringe.
    return { text, style, x: Math.round(x - shift), y: Math.floor(y - height / 2), width, height };
  }

  /** Lists the positions of each text inside a bar, from left to right. */
  *inside(
    texts: readonly string[],
    style: LabelStyle,
    [from, to]: readonly [number, number],
    y: number,
  ): Iterable<Label> {
    for (const text of texts) {
      if (text === '') continue;
      const label = this.at(text, style, from + PADDING_PX, y);
      for (let { x } = label; x + label.width + PADDING_PX <= to; x += SLIDE_PX)
        yield { ...label, x };
    }
  }

  /** Shortens a text with an ellipsis until its label is at most `maxWidth` wide. */
  truncate(text: string, style: LabelStyle, maxWidth: number): string {
    const fits = (candidate: string): boolean => this.at(candidate, style, 0, 0).width <= maxWidth;
    if (fits(text)) return text;
    let end = Math.min(text.length - 1, Math.ceil(maxWidth / 3));
    while (end > 1 && !fits(`${text.slice(0, end)}…`)) end -= 1;
    return `${text.slice(0, end).trimEnd()}…`;
  }

  draw(): void {
    const context = this.#context;
    context.save();
    context.textAlign = 'center';
    context.textBaseline = 'middle';
    for (const { text, style, x, y, width, height } of placeLabels(this.#requests, this.#symbols)) {
      context.beginPath();
      context.roundRect(x, y, width, height, style.badge?.isRound === true ? height / 2 : 0);
      context.fillStyle = this.#scene.palette.background;
      context.fill();
      if (style.fill !== undefined) {
        context.globalAlpha = style.fill.opacity;
        context.fillStyle = style.fill.color;
        context.fill();
        context.globalAlpha = 1;
      }
      this.#setFont(style);
      context.fillStyle = style.color;
      context.fillText(text, x + width / 2, y + height / 2 + 1);
    }
    context.restore();
  }

  /** Setting the font is slow, even to the same value. */
  #setFont({ sizePx, isBold = false }: LabelStyle): void {
    const font = `${isBold ? '600 ' : ''}${sizePx}px system-ui, sans-serif`;
    if (font !== this.#font) this.#context.font = this.#font = font;
  }
}
