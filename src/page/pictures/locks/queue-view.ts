import { t } from '../../texts/translate.ts';
import {
  getBottom,
  getTop,
  LINE_PX,
  splitRow,
  type Box,
  type Line,
  type Sketch,
} from '../sketch/sketch.ts';
import {
  drawClient,
  drawEnsemble,
  drawResource,
  getClientColor,
  layOutClients,
  layOutTiles,
  MAX_CLIENT_PX,
  MIN_NAMED_PX,
} from './lock-cards.ts';
import type { LockModel } from './lock-model.ts';
import { listWoken, type QueueModel, type Znode } from './queue-model.ts';

/** One frame of a ZooKeeper lock: its znodes in order, and who owns and watches them. */
export class QueueView {
  readonly #sketch: Sketch;
  readonly #locks: LockModel;
  readonly #queue: QueueModel;
  readonly #folder: string;
  readonly #znodes: readonly Znode[];
  readonly #woken: readonly number[];
  readonly #folderBox: Box;

  constructor(sketch: Sketch, locks: LockModel, queue: QueueModel) {
    const { timeUs } = sketch.frame;
    const lock = locks.findLock(timeUs);
    this.#sketch = sketch;
    this.#locks = locks;
    this.#queue = queue;
    this.#folder = `/lock/${lock?.key ?? ''}`;
    this.#znodes = queue.listQueue(lock?.key, timeUs);
    this.#woken = listWoken(lock, timeUs);
    this.#folderBox = splitRow(
      sketch.row(42, locks.isCrowded ? 44 : 62),
      1,
      locks.isCrowded ? 330 : Math.max(2, locks.clients.length) * MAX_CLIENT_PX,
    )[0]!;
  }

  draw(heightPx: number): void {
    const { servers, resource, isCrowded } = this.#locks;
    drawEnsemble(
      this.#sketch,
      this.#locks,
      isCrowded && resource !== undefined ? [...servers, resource] : servers,
    );
    const count = this.#woken.length;
    this.#sketch.rect(this.#folderBox, 'tile muted', 6);
    this.#sketch.lines(this.#folderBox, [
      [t('znodes under {path}: {count}', { path: this.#folder, count: this.#znodes.length })],
      [
        isCrowded && count > 0 ? t('woken by the last release: {count}', { count }) : '',
        'strong pink',
      ],
    ]);
    if (isCrowded) this.#drawCrowd(heightPx);
    else this.#drawFew(heightPx);
  }

  /** Returns the box of the znode that a waiting client watches. */
  #findWatched(client: number, boxes: readonly Box[]): Box | undefined {
    if (this.#locks.readShown(client, this.#sketch.frame).role !== 'waiter') return undefined;
    const path = this.#queue.readWatch(client, this.#sketch.frame.row);
    return path === this.#folder
      ? this.#folderBox
      : boxes[this.#znodes.findIndex((znode) => znode.path === path)];
  }

  #drawFew(heightPx: number): void {
    const [sketch, locks] = [this.#sketch, this.#locks];
    const boxes = splitRow(
      { ...this.#folderBox, y: this.#folderBox.y + 27, height: 27 },
      Math.max(this.#znodes.length, locks.clients.length),
      170,
    );
    const cards = layOutClients(locks, sketch.row(heightPx - 133, 78));
    for (const [index, { sequence, owner, client }] of this.#znodes.entries()) {
      const [box, card] = [boxes[index]!, cards[locks.clients.indexOf(client)]];
      sketch.rect(box, index === 0 ? 'tile blue' : 'tile amber');
      sketch.lines(box, [[`#${sequence} ${owner ?? ''}`, 'strong']]);
      if (card !== undefined)
        sketch.path(
          `M${getBottom(box).x} ${getBottom(box).y}L${getTop(card).x} ${card.y}`,
          'dashed',
        );
    }
    for (const [index, client] of locks.clients.entries()) {
      const [card, watched] = [cards[index]!, this.#findWatched(client, boxes)];
      if (watched !== undefined) sketch.arrow(getTop(card), getBottom(watched), 'pink');
      drawClient(sketch, locks, client, card, [this.#describeSession(client)]);
    }
    drawResource(sketch, locks, heightPx - 44);
  }

  #describeSession(client: number): Line {
    const lines: Readonly<Record<string, Line>> = {
      connected: [t('session connected'), 'green'],
      disconnected: [t('session disconnected'), 'red'],
      sessionLost: [t('session presumed lost'), 'red'],
      expired: [t('session expired'), 'red'],
    };
    return (
      lines[this.#queue.readSession(client, this.#sketch.frame.row)] ?? [t('no session'), 'muted']
    );
  }

  /** One tile stands for a znode and its client. */
  #drawCrowd(heightPx: number): void {
    const sketch = this.#sketch;
    const top = getBottom(this.#folderBox).y + 34;
    const boxes = layOutTiles(
      sketch.row(top, heightPx - top),
      Math.max(this.#queue.peak.length, this.#locks.clients.length),
    );
    for (const [index, { client }] of this.#znodes.entries()) {
      const watched = this.#findWatched(client, boxes);
      if (watched !== undefined)
        this.#drawWatch(boxes[index]!, watched, watched === boxes[index - 1]);
    }
    for (const [index, { client, sequence, owner }] of this.#znodes.entries()) {
      const box = boxes[index]!;
      const state = this.#locks.readShown(client, sketch.frame);
      const classes =
        state.role !== 'holder' && this.#woken.includes(client) ? 'woken' : getClientColor(state);
      const title = box.width < MIN_NAMED_PX + 4 || box.height < LINE_PX ? '' : (owner ?? '');
      if (client < 0) sketch.rect(box, 'tile');
      else
        sketch.card(box, {
          node: client,
          role: state.role,
          classes,
          title,
          lines: [[`#${sequence}`]],
        });
    }
  }

  #drawWatch(box: Box, watched: Box, isPredecessor: boolean): void {
    const y = box.y + box.height / 2;
    if (isPredecessor)
      this.#sketch.arrow(
        { x: box.x, y },
        { x: watched.y === box.y ? watched.x + watched.width : 0, y },
        'pink thin',
      );
    else this.#sketch.arrow(getTop(box), getBottom(watched), 'pink thin');
  }
}
