// Overview: The drawing parts that the pictures of locks and transactions share: texts, arrows and
// node cards in `sketch.ts`, and charts over the lesson's time axis in `time-charts.ts`.

import type { RunModel } from '../../model/run-model.ts';
import { fitText, measureTextPx, svg, svgButton } from '../svg.ts';
import { t } from '../../texts/translate.ts';
import { listAreas } from '../../model/moment.ts';
import type { Frame } from '../live-picture.ts';
import { findOutageAt } from './outage.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** A text and its CSS classes. */
export type Line = readonly [text: string, classes?: string];

interface Card {
  readonly node: number;
  readonly role: string;
  readonly classes?: string;
  /** Replaces the node's name. */
  readonly title?: string;
  readonly lines?: readonly Line[];
}

export const LINE_PX = 17;
/** The width of a text here, relative to the 12 px text that `measureTextPx` measures. */
const TEXT_SCALE = 13 / 12;
const STRONG_SCALE = 1.24;
/** A narrower card shows an outage only by its color and border. */
const MIN_STATUS_PX = 80;
const GAP_PX = 8;
const AREA_COLORS = 4;

export function measurePx(text: string): number {
  return measureTextPx(text) * TEXT_SCALE;
}

/** Divides a box into equal columns, which stay in its middle. */
export function splitRow(row: Box, count: number, maxWidthPx = Infinity): Box[] {
  const pitch = Math.min(maxWidthPx, row.width / count);
  const left = row.x + (row.width - pitch * count + GAP_PX) / 2;
  return Array.from({ length: count }, (_, index) => ({
    ...row,
    x: left + index * pitch,
    width: Math.max(1, pitch - GAP_PX),
  }));
}

export function getTop({ x, y, width }: Box): Point {
  return { x: x + width / 2, y };
}

export function getBottom({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height };
}

/** One frame of an SVG picture. Later shapes cover earlier ones. */
export class Sketch {
  readonly model: RunModel;
  readonly frame: Frame;
  readonly #root: SVGElement;
  readonly #areas: readonly (readonly number[])[];

  constructor(model: RunModel, frame: Frame) {
    this.model = model;
    this.frame = frame;
    this.#root = svg('svg', { class: 'sketch', width: frame.widthPx, height: frame.heightPx });
    this.#areas = listAreas(model, frame);
  }

  /** Returns a box of the picture's width. */
  row(y: number, height: number): Box {
    return { x: 0, y, width: this.frame.widthPx, height };
  }

  rect({ x, y, width, height }: Box, classes: string, rx = 4): void {
    this.#root.append(
      svg('rect', {
        class: classes,
        x,
        y,
        width: Math.max(0, width),
        height: Math.max(0, height),
        rx,
      }),
    );
  }

  dot({ x, y }: Point, r: number, classes: string): void {
    this.#root.append(svg('circle', { class: classes, cx: x, cy: y, r }));
  }

  path(d: string, classes: string): void {
    this.#root.append(svg('path', { class: classes, d }));
  }

  /** Draws a line with an arrowhead, or with a cross for a lost message. */
  arrow(from: Point, to: Point, classes: string, isLost = false): void {
    const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
    // Dashed arrows that overlap would look solid unless their dashes coincide.
    this.#root.append(
      svg('path', {
        class: classes,
        d: `M${from.x} ${from.y}L${to.x} ${to.y}`,
        'stroke-dashoffset': from.x * Math.sign(to.x - from.x),
      }),
    );
    this.#root.append(
      svg('path', {
        class: `head ${classes}`,
        d: isLost ? 'M-5 -5l10 10m0 -10l-10 10' : 'M-1 0l-7 -3v6z',
        transform: `translate(${to.x} ${to.y}) rotate(${degrees})`,
      }),
    );
  }

  /** Writes a text whose vertical middle is at `y`, and shortens it to fit. */
  text({ x, y }: Point, [text, classes = '']: Line, maxWidthPx = this.frame.widthPx - x): void {
    if (text === '') return;
    const scale = classes.includes('strong') ? STRONG_SCALE : TEXT_SCALE;
    this.#root.append(
      svg('text', { class: classes, x, y: y + 4.5 }, fitText(text, maxWidthPx / scale)),
    );
  }

  /** Writes centered lines from the top of a box, as many as fit. */
  lines(box: Box, lines: readonly Line[]): void {
    const top = box.y + Math.min(13, box.height / 2);
    for (const [index, [text, classes = '']] of lines
      .slice(0, Math.floor(box.height / LINE_PX))
      .entries())
      this.text(
        { x: getTop(box).x, y: top + index * LINE_PX },
        [text, `middle ${classes}`],
        box.width - 2,
      );
  }

  /** Tints the area around a box in the color of the node's side of a partition. */
  tint(node: number, { x, y, width, height }: Box): void {
    const area = this.#areas.findIndex((nodes) => nodes.includes(node));
    if (area < 0) return;
    this.#root.prepend(
      svg('rect', {
        class: `area color-${area % AREA_COLORS}`,
        x: x - GAP_PX / 2,
        y: y - 6,
        width: width + GAP_PX,
        height: height + 12,
      }),
    );
  }

  /** Draws a node that the reader can select. */
  card(box: Box, { node, role, classes = '', title, lines = [] }: Card): void {
    const { row, actors, selectedNode, select } = this.frame;
    const outage = findOutageAt(this.model, node, row);
    const name = this.model.names[node]!;
    const status = outage && (outage === 'down' ? t('down') : t('paused'));
    const emphasis = node === selectedNode ? 'chosen' : actors.includes(node) ? 'acting' : '';
    const choose = (): void => {
      select(node);
    };
    const button = svgButton(
      [name, status, ...lines.map(([text]) => text)].filter(Boolean).join(', '),
      choose,
      svg('rect', { ...box, rx: 6, class: `tile ${classes} is-${outage ?? 'up'} ${emphasis}` }),
    );
    // While the run plays, the card is replaced before a click can complete.
    button.addEventListener('pointerdown', choose);
    button.addEventListener(
      'click',
      (event) => {
        if (event.detail > 0) event.stopImmediatePropagation();
      },
      { capture: true },
    );
    Object.assign(button.dataset, { node: name, role: outage === 'down' ? 'down' : role });
    this.tint(node, box);
    this.#root.append(button);
    if (title === '') return;
    if (status === undefined) this.lines(box, [[title ?? name, 'strong'], ...lines]);
    else if (outage === 'down' && box.height >= 2 * LINE_PX)
      this.lines(box, [
        [name, 'strong'],
        [status, 'strong red'],
      ]);
    else
      this.lines(box, [
        [box.width < MIN_STATUS_PX ? name : `${name} · ${status}`, 'strong red'],
        ...lines,
      ]);
  }

  /** Writes the entries that fit into the last line. The sides of a partition come first. */
  legend(entries: readonly Line[]): void {
    const sides = this.#areas.map((nodes, index): Line => [
      t('side of {node}', { node: this.model.names[nodes[0]!]! }),
      `area color-${index % AREA_COLORS}`,
    ]);
    const y = this.frame.heightPx - 9;
    let x = 4;
    for (const [text, classes] of [...sides, ...entries]) {
      const left = classes === undefined ? x : x + 18;
      if (left + measurePx(text) > this.frame.widthPx) return;
      if (classes !== undefined) this.rect({ x, y: y - 5, width: 13, height: 10 }, classes, 2);
      this.text({ x: left, y }, [text, 'muted']);
      x = left + measurePx(text) + 14;
    }
  }

  /** Replaces the previous frame, and keeps the keyboard focus on its node. */
  show(host: HTMLElement): void {
    const focused = host.querySelector<SVGElement>(':focus')?.dataset['node'];
    host.replaceChildren(this.#root);
    if (focused !== undefined)
      host
        .querySelector<SVGElement>(`[data-node="${CSS.escape(focused)}"]`)
        ?.focus({ preventScroll: true });
  }
}
