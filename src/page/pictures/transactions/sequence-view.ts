import { formatSeconds } from '../../../report/text/format.ts';
import { UNSENT_MESSAGE } from './interrupted-commit.ts';
import type { Step } from './step.ts';
import { listOutages } from '../sketch/outage.ts';
import { getTop, LINE_PX, measurePx, splitRow, type Box, type Sketch } from '../sketch/sketch.ts';
import type { Participant } from './participants.ts';

export const ROW_PX = 24;
export const HEAD_PX = 102;
const TIME_PX = 62;
/** A narrower picture has no column of times. */
const MIN_TIMED_PX = 500;
/** A narrower card has only a name, and the servers' states are listed above the cards. */
const MIN_CARD_PX = 78;
const NAME_PX = 24;
const NOTE_COLORS: Readonly<Record<string, string>> = {
  balance: 'green',
  ok: 'green',
  decided: 'blue',
  prepared: 'amber',
  reserved: 'amber',
  'half-stored': 'amber',
  blocked: 'red',
  alert: 'red',
  'processing-failed': 'red',
  rejected: 'red',
  fail: 'red',
  torn: 'red',
  [UNSENT_MESSAGE]: 'red',
};

function formatTime(timeUs: number): string {
  return timeUs < 100e6 ? formatSeconds(timeUs) : `${Math.round(timeUs / 1e6)} s`;
}

/** One frame of the sequence diagram, with a card above each lifeline. */
export class SequenceView {
  readonly #sketch: Sketch;
  readonly #participants: readonly Participant[];
  readonly #leftPx: number;
  readonly #cards: readonly Box[];

  constructor(sketch: Sketch, participants: readonly Participant[]) {
    const { widthPx } = sketch.frame;
    this.#sketch = sketch;
    this.#participants = participants;
    this.#leftPx = widthPx < MIN_TIMED_PX ? 0 : TIME_PX;
    const x = this.#leftPx / 2;
    this.#cards = splitRow(
      { x, y: 4, width: widthPx - x, height: HEAD_PX - 8 },
      participants.length,
    );
  }

  draw(steps: readonly Step[], bottom: number): void {
    const sketch = this.#sketch;
    const isNarrow = this.#cards[0]!.width < MIN_CARD_PX;
    const latestUs = sketch.model.timeUs(steps.at(-1)?.row ?? 0);
    for (const [index, participant] of this.#participants.entries()) {
      const card = this.#cards[index]!;
      sketch.tint(participant.node, { ...card, height: bottom - card.y - 6 });
      this.#drawLifeline(participant.node, steps, bottom);
      sketch.card(
        isNarrow ? { ...card, y: card.y + card.height - NAME_PX, height: NAME_PX } : card,
        participant,
      );
    }
    if (isNarrow) this.#listStates();
    for (const [index, step] of steps.entries()) {
      const y = HEAD_PX + (index + 0.5) * ROW_PX;
      const timeUs = sketch.model.timeUs(step.row);
      if (this.#leftPx > 0)
        sketch.text({ x: this.#leftPx - 4, y }, [
          formatTime(timeUs),
          timeUs === latestUs ? 'right pink' : 'right muted',
        ]);
      if (step.arrows.length > 0) this.#drawMessage(step, y);
      else if (step.notes.size > 0) this.#drawNotes(step, y);
      else this.#drawBanner(step, y);
    }
  }

  #listStates(): void {
    const servers = this.#participants.filter(({ role }) => role !== 'client');
    for (const [index, { node, lines, classes }] of servers
      .slice(-Math.floor((HEAD_PX - NAME_PX) / LINE_PX))
      .entries()) {
      const state = lines.map(([text]) => text).join(', ');
      this.#sketch.text({ x: 4, y: (index + 0.6) * LINE_PX }, [
        `${this.#sketch.model.names[node]!}: ${state}`,
        classes,
      ]);
    }
  }

  /** Notes that are too wide for their lanes share one box, which names their nodes. */
  #placeNotes(notes: Step['notes']): (readonly [x: number, text: string])[] {
    const placed = [...notes].map(([node, note]) => [this.#x(node), note] as const);
    if (notes.size === 1 || placed.every(([, text]) => measurePx(text) <= this.#cards[0]!.width))
      return placed;
    const names = [...notes.keys()].map((node) => this.#sketch.model.names[node]!);
    const texts = new Set(placed.map(([, text]) => text));
    return [
      [(placed[0]![0] + placed.at(-1)![0]) / 2, `${names.join(' ')}: ${[...texts].join(', ')}`],
    ];
  }

  #x(node: number): number {
    return getTop(this.#cards[this.#participants.findIndex((other) => other.node === node)]!).x;
  }

  #drawLifeline(node: number, steps: readonly Step[], bottom: number): void {
    const { model, frame } = this.#sketch;
    const x = this.#x(node);
    const toY = (row: number): number =>
      HEAD_PX + Math.max(0, steps.filter((step) => step.row <= row).length - 0.5) * ROW_PX;
    this.#sketch.path(`M${x} ${HEAD_PX - 4}V${bottom}`, 'rule');
    for (const { fromRow, toRow } of listOutages(model, node))
      if (fromRow <= frame.row)
        this.#sketch.path(
          `M${x} ${toY(fromRow)}V${toRow > frame.row ? bottom : toY(toRow)}`,
          'red dashed acting',
        );
  }

  /** Returns the left edge nearest to `x` at which something of this width is inside the picture. */
  #clamp(x: number, widthPx: number): number {
    return Math.max(this.#leftPx + 1, Math.min(x, this.#sketch.frame.widthPx - widthPx - 2));
  }

  #drawMessage({ kind, label, arrows, remark }: Step, middle: number): void {
    const sketch = this.#sketch;
    const y = middle + 8;
    const isLost = kind === 'lost';

    const color = isLost ? 'red' : 'blue';
    for (const { from, to, row } of arrows) {
      const progress = isLost ? 1 : this.#getProgress(row);
      const [start, end] = [this.#x(from), this.#x(to)];
      sketch.arrow(
        { x: start, y },
        { x: isLost ? end - 12 * Math.sign(end - start) : end, y },
        progress < 1 ? `${color} dashed` : color,
        isLost,
      );
      sketch.dot({ x: progress < 1 ? start + progress * (end - start) : start, y }, 3, color);
    }
    const count = Math.max(...arrows.map((arrow) => arrow.count));
    const text = [count > 1 ? `${label} ×${count}` : label, remark].filter(Boolean).join(' · ');
    const left = Math.min(...arrows.flatMap(({ from, to }) => [this.#x(from), this.#x(to)]));
    sketch.text({ x: this.#clamp(left + 20, measurePx(text)), y: y - 10 }, [
      text,
      isLost ? 'halo red' : 'halo',
    ]);
  }

  #getProgress(row: number): number {
    const { model, frame } = this.#sketch;

    const end = model.outcomeRow[row]!;
    if (end < 0) return 0;
    const [fromUs, toUs] = [model.timeUs(row), model.timeUs(end)];
    return end <= frame.row ? 1 : (frame.timeUs - fromUs) / (toUs - fromUs + 1);
  }

  #drawNotes({ name, notes, remark }: Step, y: number): void {
    const sketch = this.#sketch;
    const { widthPx } = sketch.frame;
    const placed = this.#placeNotes(notes);
    const maxPx = placed.length > 1 ? this.#cards[0]!.width + 6 : widthPx - this.#leftPx - 4;
    const edges = placed.flatMap(([x, text]) => {
      const width = Math.min(maxPx, measurePx(text) + 14);
      const box = { x: this.#clamp(x - width / 2, width), y: y - 9, width, height: 19 };
      sketch.rect(box, `tile ${NOTE_COLORS[name] ?? 'muted'}`);
      sketch.lines(box, [[text]]);
      return [box.x - 6, box.x + width + 6];
    });
    const [left, right] = [Math.min(...edges), Math.max(...edges)];
    if (widthPx - right >= Math.min(measurePx(remark), left - this.#leftPx))
      sketch.text({ x: right, y }, [remark, 'halo muted']);
    else sketch.text({ x: left, y }, [remark, 'halo muted right'], left - this.#leftPx);
  }

  #drawBanner({ kind, label }: Step, y: number): void {
    const box = {
      x: this.#leftPx + 1,
      y: y - 9,
      width: this.#sketch.frame.widthPx - this.#leftPx - 4,
      height: 19,
    };
    this.#sketch.rect(box, kind === 'violation' ? 'tile red' : 'area color-1');
    this.#sketch.lines(box, [[label, 'strong']]);
  }
}
