import type { OpenRun } from '../app/open-run.ts';
import { findRowAt } from '../model/moment.ts';

/** Ten steps take 10 * TRAVEL_MS + 9 * CAPTION_MS, which must stay below 30 s. */
const TRAVEL_MS = 1_100;
const CAPTION_MS = 1_800;
/** A starter has few stops, and the reader watches what happens between them. */
const SLOW_TRAVEL_MS = 5_000;
/** The time for the rest of the run after its last stop. */
const REST_MS = 10_000;
/** A frame takes longer than this only if the page was hidden. */
const MAX_FRAME_MS = 1_000;

export function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

/** The runs and the stops that the player moves through. */
interface Course {
  readonly runs: readonly OpenRun[];
  /** In order. Several stops can have the same time. */
  readonly stopsUs: readonly number[];
  readonly horizonUs: number;
  readonly pausesAtStops: boolean;
}

/** The clock of the animation. It takes the same time from each stop to the next. */
export class Player {
  course: Course = { runs: [], stopsUs: [], horizonUs: Infinity, pausesAtStops: false };
  speed = 1;
  #timeUs = 0;
  #stop = -1;
  #frame: number | null = null;
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get timeUs(): number {
    return this.#timeUs;
  }

  /** The index of the last stop that was reached, or -1. */
  get stop(): number {
    return this.#stop;
  }

  get endUs(): number {
    const { runs, horizonUs } = this.course;
    return Math.min(horizonUs, Math.max(1, ...runs.map(({ model }) => model.endUs)));
  }

  get isPlaying(): boolean {
    return this.#frame !== null;
  }

  /** Moves to a time, and pauses there. */
  seek(timeUs: number): void {
    this.#timeUs = Math.floor(Math.min(Math.max(0, timeUs), this.endUs));
    this.#stop =
      this.#timeUs === 0
        ? -1
        : this.course.stopsUs.findLastIndex((stopUs) => stopUs <= this.#timeUs);
    this.pause();
  }

  goTo(stop: number): void {
    const { stopsUs } = this.course;
    this.#stop = Math.max(-1, Math.min(stop, stopsUs.length - 1));
    this.#timeUs = stopsUs[this.#stop] ?? 0;
    this.pause();
  }

  pause(): void {
    if (this.#frame !== null) cancelAnimationFrame(this.#frame);
    this.#frame = null;
    this.#onChange();
  }

  /** Moves to the previous or the next stop. */
  skip(direction: 1 | -1): void {
    const { stopsUs } = this.course;
    const isPastStop = this.#timeUs > (stopsUs[this.#stop] ?? 0);
    if (direction < 0) this.goTo(this.#stop - Number(!isPastStop));
    else if (this.#stop < stopsUs.length - 1) this.goTo(this.#stop + 1);
  }

  /** Moves to the previous or the next event. */
  step(direction: 1 | -1): void {
    const models = this.course.runs.map(({ model }) => model);
    this.seek(
      direction > 0
        ? Math.min(
            ...models.map(
              (model) => model.data.rows.timeUs[findRowAt(model, this.#timeUs) + 1] ?? Infinity,
            ),
          )
        : Math.max(...models.map((model) => model.timeUs(findRowAt(model, this.#timeUs - 1)))),
    );
  }

  play(): void {
    this.pause();
    const { stopsUs, pausesAtStops } = this.course;
    const travelMs = pausesAtStops ? SLOW_TRAVEL_MS : TRAVEL_MS;
    let [fromUs, elapsedMs, lastMs] = [this.#timeUs, 0, performance.now()];
    const onFrame = (): void => {
      const nowMs = performance.now();
      elapsedMs += Math.min(nowMs - lastMs, MAX_FRAME_MS) * this.speed;
      lastMs = nowMs;
      const stopUs = stopsUs[this.#stop + 1];
      const share = Math.min(
        1,
        Math.max(0, elapsedMs) / (stopUs === undefined ? REST_MS : travelMs),
      );
      // It slows down before a stop, so that the messages that lead to it can be seen.
      const progress = stopUs === undefined ? share : 1 - (1 - share) ** 2;
      this.#timeUs = Math.floor(fromUs + ((stopUs ?? this.endUs) - fromUs) * progress);
      if (share === 1 && stopUs !== undefined) {
        this.#stop += 1;
        fromUs = stopUs;
        elapsedMs -= travelMs + CAPTION_MS;
      }
      const isOver = share === 1 && (pausesAtStops || this.#stop === stopsUs.length - 1);
      this.#frame = isOver ? null : requestAnimationFrame(onFrame);
      this.#onChange();
    };
    this.#frame = requestAnimationFrame(onFrame);
  }
}
