import { findCursorAt, type Cursor } from '../model/cursor.ts';
import type { RunModel } from '../model/run-model.ts';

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

interface Position {
  /** The time on the shared axis. */
  readonly timeUs: number;
  /** One for each run. */
  readonly cursors: readonly Cursor[];
}

/** The runs and the stops that the player moves through. */
interface Course {
  readonly models: readonly RunModel[];
  /** In order. Several stops can have the same time. */
  readonly stops: readonly Position[];
  readonly horizonUs: number;
  readonly pausesAtStops: boolean;
}

/** The position of the animation. It takes the same time from each stop to the next. */
export class Player {
  course: Course = { models: [], stops: [], horizonUs: Infinity, pausesAtStops: false };
  speed = 1;
  #position: Position = { timeUs: 0, cursors: [] };
  #stop = -1;
  #frame: number | null = null;
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get timeUs(): number {
    return this.#position.timeUs;
  }

  get cursors(): readonly Cursor[] {
    return this.#position.cursors;
  }

  get isAtStop(): boolean {
    return this.#position === this.course.stops[this.#stop];
  }

  /** The index of the last stop that was reached, or -1. */
  get stop(): number {
    return this.#stop;
  }

  get endUs(): number {
    const { models, horizonUs } = this.course;
    return Math.min(horizonUs, Math.max(1, ...models.map(({ endUs }) => endUs)));
  }

  get isPlaying(): boolean {
    return this.#frame !== null;
  }

  /** Moves to a time, or to the last stop with that time, and pauses there. */
  seek(wantedUs: number): void {
    const timeUs = Math.floor(Math.min(Math.max(0, wantedUs), this.endUs));
    const stop = this.course.stops.findLast((other) => other.timeUs === timeUs);
    if (timeUs === 0) this.goTo(-1);
    else this.#moveTo(stop ?? this.#findPosition(timeUs));
  }

  /** Moves to the event of a row in one run, and to its time in the others. */
  seekEvent(run: number, row: number): void {
    const model = this.course.models[run]!;
    const { timeUs, cursors } = this.#findPosition(model.timeUs(row));
    if (timeUs > this.endUs) this.seek(timeUs);
    else
      this.#moveTo({
        timeUs,
        cursors: cursors.with(run, { timeUs, row: model.lastRowOfEvent[row]! }),
      });
  }

  goTo(stop: number): void {
    const { stops } = this.course;
    this.#stop = Math.max(-1, Math.min(stop, stops.length - 1));
    this.#position = stops[this.#stop] ?? this.#findPosition(0);
    this.pause();
  }

  pause(): void {
    if (this.#frame !== null) cancelAnimationFrame(this.#frame);
    this.#frame = null;
    this.#onChange();
  }

  /** Moves to the previous or the next stop. */
  skip(direction: 1 | -1): void {
    if (direction < 0) this.goTo(this.#stop - Number(this.isAtStop));
    else if (this.#stop < this.course.stops.length - 1) this.goTo(this.#stop + 1);
  }

  /** Moves by one event in the runs whose next or last event is nearest. */
  step(direction: 1 | -1): void {
    const { models } = this.course;
    const rows = this.cursors.map(({ row }) => row + Number(direction > 0));
    const timesUs = models.map(({ data }, run) => data.rows.timeUs[rows[run]!] ?? Infinity);
    const nearestUs = direction > 0 ? Math.min(...timesUs) : Math.max(...timesUs);
    const moved = models.map((model, run) => {
      if (timesUs[run] !== nearestUs) return this.cursors[run]!.row;
      const row = rows[run]!;
      return direction > 0
        ? model.lastRowOfEvent[row]!
        : model.rowOfEvent(model.data.rows.event[row]!) - 1;
    });
    const timeUs =
      direction > 0
        ? nearestUs
        : Math.max(...models.map((model, run) => model.timeUs(moved[run]!)));
    if (timeUs > this.endUs || (direction < 0 && timeUs === 0)) this.seek(timeUs);
    else this.#moveTo({ timeUs, cursors: moved.map((row) => ({ row, timeUs })) });
  }

  play(): void {
    this.pause();
    const { stops, pausesAtStops } = this.course;
    const travelMs = pausesAtStops ? SLOW_TRAVEL_MS : TRAVEL_MS;
    let [from, elapsedMs, lastMs] = [this.#position, 0, performance.now()];
    const onFrame = (): void => {
      const nowMs = performance.now();
      elapsedMs += Math.min(nowMs - lastMs, MAX_FRAME_MS) * this.speed;
      lastMs = nowMs;
      const stop = stops[this.#stop + 1];
      const share = Math.min(1, Math.max(0, elapsedMs) / (stop === undefined ? REST_MS : travelMs));
      // It slows down before a stop, so that the messages that lead to it can be seen.
      const progress = stop === undefined ? share : 1 - (1 - share) ** 2;
      this.#position = this.#interpolate(from, stop ?? this.#findPosition(this.endUs), progress);
      if (share === 1 && stop !== undefined) {
        this.#stop += 1;
        from = stop;
        elapsedMs -= travelMs + CAPTION_MS;
      }
      const isOver = share === 1 && (pausesAtStops || this.#stop === stops.length - 1);
      this.#frame = isOver ? null : requestAnimationFrame(onFrame);
      this.#onChange();
    };
    this.#frame = requestAnimationFrame(onFrame);
  }

  #findPosition(timeUs: number): Position {
    return { timeUs, cursors: this.course.models.map((model) => findCursorAt(model, timeUs)) };
  }

  #moveTo(position: Position): void {
    const { stops } = this.course;
    const isReached = ({ timeUs, cursors }: Position): boolean =>
      timeUs <= position.timeUs &&
      cursors.every(({ row }, run) => row <= position.cursors[run]!.row);
    this.#stop = stops.findLastIndex(isReached);
    this.#position = position;
    this.pause();
  }

  /** The events at the time of `to` wait for its caption. */
  #interpolate(from: Position, to: Position, progress: number): Position {
    if (progress === 0) return from;
    if (progress === 1) return to;
    const mix = (fromUs: number, toUs: number): number =>
      Math.floor(fromUs + (toUs - fromUs) * progress);
    const cursors = from.cursors.map((cursor, run) => {
      const timeUs = mix(cursor.timeUs, to.cursors[run]!.timeUs);
      return timeUs === cursor.timeUs ? cursor : findCursorAt(this.course.models[run]!, timeUs);
    });
    return { timeUs: mix(from.timeUs, to.timeUs), cursors };
  }
}
