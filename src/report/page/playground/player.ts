import type { OpenRun } from '../app/open-run.ts';
import { findKeyRows, findRowAt, listFlights } from './moment.ts';

/** At normal speed, a typical message takes this long to cross the stage. */
const FLIGHT_MS = 500;
/** The longest pause between two events. A lease lasts as long as thousands of messages. */
const IDLE_MS = 120;
/** The animation waits after a key event, so that the reader can read its caption and react. */
const CAPTION_MS = 600;
const HEARTBEAT_SPEEDUP = 4;
/** A frame takes longer than this only if the page was hidden or busy. */
const MAX_FRAME_MS = 100;
const MAX_EVENTS_PER_FRAME = 200;

export function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

/** The clock of the animation. It slows down for messages, and hurries through idle time. */
export class Player {
  runs: readonly OpenRun[] = [];
  speed = 1;
  #timeUs = 0;
  #waitMs = 0;
  #frame: number | null = null;
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get timeUs(): number {
    return this.#timeUs;
  }

  get endUs(): number {
    return Math.max(1, ...this.runs.map(({ model }) => model.endUs));
  }

  get isPlaying(): boolean {
    return this.#frame !== null;
  }

  /** Moves to a time, and pauses there. */
  seek(timeUs: number): void {
    if (this.#frame !== null) cancelAnimationFrame(this.#frame);
    this.#frame = null;
    this.#waitMs = 0;
    this.#timeUs = Math.floor(Math.min(Math.max(0, timeUs), this.endUs));
    this.#onChange();
  }

  pause(): void {
    this.seek(this.#timeUs);
  }

  toggle(): void {
    if (this.isPlaying) this.pause();
    else this.play();
  }

  play(): void {
    this.seek(this.#timeUs >= this.endUs ? 0 : this.#timeUs);
    let lastMs = performance.now();
    const onFrame = (): void => {
      const nowMs = performance.now();
      this.#advance(Math.min(nowMs - lastMs, MAX_FRAME_MS) * this.speed);
      lastMs = nowMs;
      this.#frame = this.#timeUs < this.endUs ? requestAnimationFrame(onFrame) : null;
      this.#onChange();
    };
    this.#frame = requestAnimationFrame(onFrame);
  }

  /** Moves to the previous or the next event. */
  step(direction: 1 | -1): void {
    this.seek(direction > 0 ? this.#findNextUs() : this.#findLastUs(this.#timeUs - 1));
  }

  /** Moves to the previous or the next mark, fault, request or result. */
  skip(direction: 1 | -1): void {
    this.seek(this.#findKeyEventUs(direction));
  }

  #findKeyEventUs(direction: 1 | -1): number {
    const times = this.runs.flatMap(({ model }) => {
      const { last, next } = findKeyRows(model, this.#timeUs - Number(direction < 0), 1);
      const row = direction > 0 ? next : last[0];
      return row === undefined ? [] : [model.timeUs(row)];
    });
    return direction > 0 ? Math.min(...times) : Math.max(...times);
  }

  #advance(elapsedMs: number): void {
    this.#waitMs -= elapsedMs;
    if (this.#waitMs > 0) return;
    const keyEventUs = this.#findKeyEventUs(1);
    for (
      let leftMs = elapsedMs, events = 0;
      events < MAX_EVENTS_PER_FRAME && this.#timeUs < this.endUs;
      events += 1
    ) {
      const nextUs = this.#findNextUs();
      const usPerMs = this.#chooseRate(nextUs - this.#findLastUs(this.#timeUs));
      const neededMs = (nextUs - this.#timeUs) / usPerMs;
      this.#timeUs = Math.min(nextUs, this.#timeUs + leftMs * usPerMs);
      leftMs -= neededMs;
      if (this.#timeUs >= keyEventUs) this.#waitMs = CAPTION_MS;
      if (leftMs <= 0 || this.#waitMs > 0) return;
    }
  }

  #chooseRate(gapUs: number): number {
    const rates = this.runs.map(({ model, repeated }) => {
      const isFresh = ({
        row,
        startUs,
      }: {
        readonly row: number;
        readonly startUs: number;
      }): boolean => repeated[row] === 0 && this.#timeUs - startUs < 10 * model.typicalLatencyUs;
      const rate = model.typicalLatencyUs / FLIGHT_MS;
      return listFlights(model, this.#timeUs).some(isFresh)
        ? Math.max(rate, gapUs / (2 * FLIGHT_MS))
        : Math.max(rate * HEARTBEAT_SPEEDUP, gapUs / IDLE_MS);
    });
    return Math.min(...rates);
  }

  #findNextUs(): number {
    const times = this.runs.map(
      ({ model }) => model.data.rows.timeUs[findRowAt(model, this.#timeUs) + 1] ?? Infinity,
    );
    return Math.min(this.endUs, ...times);
  }

  #findLastUs(timeUs: number): number {
    return Math.max(0, ...this.runs.map(({ model }) => model.timeUs(findRowAt(model, timeUs))));
  }
}
