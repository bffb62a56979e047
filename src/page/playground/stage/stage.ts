import { getOrCreate } from '../../../util/index.ts';
import type { OpenRun } from '../../app/open-run.ts';
import type { Point } from '../../layout/circle.ts';
import { labelMessage } from '../../model/message-label.ts';
import { svg } from '../../pictures/svg.ts';
import { t } from '../../texts/translate.ts';
import { escapeControls, h, replace } from '../../view/dom.ts';
import { listAreas, listCuts, listFlights, type Flight } from '../../model/moment.ts';
import type { LivePicture } from '../../pictures/live-picture.ts';
import { prefersReducedMotion } from '../player.ts';
import { drawCard } from './node-card.ts';
import type { Cursor } from '../../model/cursor.ts';

type Side = 'top' | 'left' | 'right' | 'bottom';

/** More nodes in a row are drawn as their names alone. */
const MAX_CARDS_IN_ROW = 7;
const MAX_CLIENTS = 40;
const MAX_FLIGHTS = 40;
/** More cut links than this are shown only by the colours of their areas. */
const MAX_CUTS = 4;
const LABEL_HEIGHT_PX = 20;

/** Creates the picture that every run has. */
export function createMessagePicture(run: OpenRun): LivePicture {
  let stage: Stage | undefined;
  return {
    kind: 'messages',
    label: t('Messages'),
    events: [],
    draw(host, frame) {
      stage ??= new Stage(run, frame.select);
      if (stage.element.parentElement !== host) replace(host, stage.element);
      stage.draw(frame, frame.selectedNode);
    },
  };
}

/** Draws one moment of a run: its nodes in a ring, and the messages between them. */
class Stage {
  readonly element: HTMLElement;
  readonly #run: OpenRun;
  readonly #select: (node: number, flight?: Flight) => void;
  readonly #cards = new Map<number, { readonly card: HTMLElement; readonly side: Side }>();
  readonly #labels = new Map<Flight, HTMLElement>();
  readonly #wires = svg('svg', { 'aria-hidden': 'true' });
  readonly #field = h(
    'div',
    { class: 'field', role: 'group', 'aria-label': t('Messages in flight') },
    this.#wires,
  );
  readonly #more = h('span', { class: 'count' });
  #selectedFlight: Flight | null = null;
  #row = -1;

  constructor(run: OpenRun, select: (node: number, flight?: Flight) => void) {
    this.#run = run;
    this.#select = select;
    const { nodes } = run.model.data.head;
    const servers = [...nodes.keys()].filter((node) => nodes[node]!.kind === 'server');
    const clients = [...nodes.keys()].slice(servers.length);
    const hidden = clients.splice(MAX_CLIENTS).length;
    const [left, right] =
      servers.length > 1 ? [servers.splice(0, 1), servers.splice(-1)] : [[], []];
    const lower =
      servers.length > MAX_CARDS_IN_ROW ? servers.splice(Math.ceil(servers.length / 2)) : [];
    const sides = [
      this.#createSide('left', left),
      this.#createSide('top', servers),
      this.#createSide('right', right),
      this.#createSide('bottom', [...clients, ...lower]),
    ];
    if (hidden > 0) sides[3]!.append(h('span', { class: 'count' }, `+${hidden}`));
    this.#field.append(this.#more);
    this.element = h('div', { class: 'stage' }, ...sides, this.#field);
  }

  #createSide(side: Side, nodes: readonly number[]): HTMLElement {
    const cards = nodes.map((node) => {
      const onclick = (): void => {
        this.#select(node);
      };
      const card = h('button', {
        class: 'node',
        'data-node': this.#run.model.names[node]!,
        onclick,
      });
      this.#cards.set(node, { card, side });
      return card;
    });
    return h(
      'div',
      { class: `side ${side} ${nodes.length > MAX_CARDS_IN_ROW ? 'compact' : ''}` },
      ...cards,
    );
  }

  draw(cursor: Cursor, selectedNode: number | null): void {
    const { model } = this.#run;
    const { row } = cursor;
    const areas = listAreas(model, cursor);
    for (const [node, { card }] of this.#cards) {
      card.dataset['area'] = String(areas.findIndex((area) => area.includes(node)) % 4);
      if (row !== this.#row) drawCard(card, this.#run, node, row);
      card.setAttribute('aria-pressed', String(node === selectedNode));
    }
    this.#row = row;
    const flights = listFlights(model, cursor);
    this.#more.textContent =
      flights.length > MAX_FLIGHTS
        ? t('{count} more messages', { count: flights.length - MAX_FLIGHTS })
        : '';
    this.#updateLabels(flights.slice(-MAX_FLIGHTS), this.#selectedFlight);
    this.#placeMessages(cursor);
  }

  /** A label lives as long as its message, so that it can be clicked and keeps the focus. */
  #updateLabels(flights: readonly Flight[], selected: Flight | null): void {
    for (const [flight, label] of this.#labels)
      if (!flights.includes(flight)) {
        label.remove();
        this.#labels.delete(flight);
      }
    for (const flight of flights)
      getOrCreate(this.#labels, flight, () => this.#createLabel(flight)).setAttribute(
        'aria-pressed',
        String(flight === selected),
      );
  }

  #createLabel(flight: Flight): HTMLElement {
    const { model } = this.#run;
    const { row, from, to, isLost } = flight;
    const text = escapeControls(labelMessage(model, row));
    const names = { message: text, from: model.names[from]!, to: model.names[to]! };
    const select = (): void => {
      this.#selectedFlight = flight;
      this.#select(from, flight);
    };
    const attributes = {
      class: isLost ? 'flight lost' : 'flight',
      'aria-label': isLost
        ? t('{message} from {from} to {to}, lost', names)
        : t('{message} from {from} to {to}', names),
      // A moving label may have left the pointer by the end of a click.
      onpointerdown: select,
      onclick: select,
    };
    return this.#field.appendChild(h('button', attributes, text));
  }

  #placeMessages(cursor: Cursor): void {
    const box = { width: this.#field.offsetWidth, height: this.#field.offsetHeight };
    const route = (from: number, to: number): Curve =>
      createCurve(this.#findAnchor(from), this.#findAnchor(to), box);
    const cuts = new Map(
      listCuts(this.#run.model, cursor)
        .flatMap(({ links }) => links)
        .map((link) => [link.toSorted((a, b) => a - b).join(), link]),
    );
    const cutCurves = cuts.size > MAX_CUTS ? [] : [...cuts.values()].map((link) => route(...link));
    // All measurements come before the first change, so that the browser lays the page out once.
    const messages = [...this.#labels].map(([flight, label]) => ({
      flight,
      label,
      curve: route(flight.from, flight.to),
      widthPx: label.offsetWidth,
    }));
    const isStill = prefersReducedMotion();
    const placed: (Point & { readonly widthPx: number })[] = [];
    const shapes = messages.flatMap(
      ({ flight: { startUs, endUs, isLost }, label, curve, widthPx }) => {
        const share =
          (isStill
            ? 0.5
            : 0.12 + (0.82 * (cursor.timeUs - startUs)) / Math.max(1, endUs - startUs)) *
          (isLost ? 0.6 : 1);
        const [tip, ahead] = [findPoint(curve, share), findPoint(curve, share + 0.01)];
        const x = Math.min(Math.max(tip.x, widthPx / 2), box.width - widthPx / 2);
        let y = Math.min(tip.y + 0.8 * LABEL_HEIGHT_PX, box.height - LABEL_HEIGHT_PX / 2);
        const isTaken = (): boolean =>
          placed.some(
            (other) =>
              Math.abs(other.y - y) < LABEL_HEIGHT_PX - 1 &&
              Math.abs(other.x - x) < (other.widthPx + widthPx) / 2,
          );
        while (isTaken() && y + LABEL_HEIGHT_PX < box.height) y += LABEL_HEIGHT_PX / 4;
        placed.push({ x, y, widthPx });
        label.style.translate = `${x - widthPx / 2}px ${y - LABEL_HEIGHT_PX / 2}px`;
        const degrees = (Math.atan2(ahead.y - tip.y, ahead.x - tip.x) * 180) / Math.PI;
        return [
          svg('path', { class: 'wire', d: formatCurve(curve) }),
          svg('path', {
            class: isLost ? 'tip lost' : 'tip',
            d: 'M7 0 L-5 5 V-5 Z',
            transform: `translate(${tip.x} ${tip.y}) rotate(${degrees})`,
          }),
        ];
      },
    );
    replace(
      this.#wires,
      ...cutCurves.map((curve) => svg('path', { class: 'cut', d: formatCurve(curve) })),
      ...shapes,
    );
  }

  /** Returns the middle of the card's edge that faces the other nodes. */
  #findAnchor(node: number): Point {
    const field = this.#field.getBoundingClientRect();
    const { card, side } = this.#cards.get(node) ?? [...this.#cards.values()].at(-1)!;
    const { left, right, top, bottom } = card.getBoundingClientRect();
    const x = side === 'left' ? right : side === 'right' ? left : (left + right) / 2;
    const y = side === 'top' ? bottom : side === 'bottom' ? top : (top + bottom) / 2;
    // These rectangles include the zoom of a presentation, but the picture's coordinates do not.
    const zoom = field.width / this.#field.offsetWidth || 1;
    return { x: (x - field.left) / zoom, y: (y - field.top) / zoom };
  }
}

type Curve = readonly [start: Point, control: Point, end: Point];

/** Bends a link toward the middle, so that it clears the cards between its ends. */
function createCurve(
  start: Point,
  end: Point,
  { width, height }: Pick<DOMRect, 'width' | 'height'>,
): Curve {
  return [start, { x: (start.x + end.x + width) / 4, y: height / 2 }, end];
}

function findPoint([start, control, end]: Curve, share: number): Point {
  const mix = (axis: 'x' | 'y'): number =>
    (1 - share) ** 2 * start[axis] +
    2 * share * (1 - share) * control[axis] +
    share ** 2 * end[axis];
  return { x: mix('x'), y: mix('y') };
}

function formatCurve([start, control, end]: Curve): string {
  return `M${start.x} ${start.y} Q${control.x} ${control.y} ${end.x} ${end.y}`;
}
