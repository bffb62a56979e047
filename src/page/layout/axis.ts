import { firstAtLeast } from '../../util/index.ts';
/**
 * The horizontal axis: virtual time, virtual time with long idle periods collapsed, or event
 * number.
 */
export type AxisMode = 'time' | 'folded' | 'rank';

/** An idle period that is drawn shorter than its duration. */
export interface Fold {
  readonly fromUs: number;
  readonly toUs: number;
  /** Its start on the axis, and the amount by which it was shortened. */
  readonly at: number;
  readonly removed: number;
}

/** Idle periods longer than `FOLD_PART` of the run are shortened to `FOLDED_PART` of the run. */
const FOLD_PART = 0.04;
const FOLDED_PART = 0.008;

/** Maps rows and virtual times to axis positions, and back. */
export class Axis {
  readonly mode: AxisMode;
  readonly end: number;
  readonly folds: readonly Fold[];
  readonly #times: Float64Array;
  readonly #positions: Float64Array;
  readonly #endUs: number;

  /** `timeUs` and `event` are the row columns, and `endUs` is the end of the run. */
  constructor(mode: AxisMode, timeUs: Float64Array, event: Int32Array, endUs: number) {
    this.mode = mode;
    this.#times = timeUs;
    this.#endUs = endUs;
    this.folds = mode === 'folded' ? findFolds(timeUs, endUs) : [];
    if (mode === 'time') this.#positions = timeUs;
    else if (mode === 'rank') this.#positions = Float64Array.from(event);
    else this.#positions = computeFoldedPositions(timeUs, this.folds);
    const last = event.at(-1) ?? 0;
    const removed = this.folds.reduce((sum, fold) => sum + fold.removed, 0);
    this.end = mode === 'rank' ? last + 1 : Math.max(1, endUs - removed);
  }

  ofRow(row: number): number {
    return this.#positions[row] ?? this.end;
  }

  ofTime(us: number): number {
    if (this.mode === 'time') return us;
    if (this.mode === 'folded') return foldTime(us, this.folds);
    const at = this.#firstAt(us);
    return at >= this.#times.length ? this.end : this.#positions[at]!;
  }

  /** Returns the virtual time at an axis position. */
  timeAt(position: number): number {
    if (this.mode === 'time') return position;
    if (this.mode === 'folded') return unfoldTime(position, this.folds);
    const row = this.rowAt(position);
    return row >= this.#times.length ? this.#endUs : this.#times[row]!;
  }

  /** Returns the first row at or after an axis position. */
  rowAt(position: number): number {
    return firstAtLeast(this.#positions, position);
  }

  #firstAt(us: number): number {
    return firstAtLeast(this.#times, us);
  }
}

function findFolds(timeUs: Float64Array, endUs: number): Fold[] {
  const folds: Fold[] = [];
  const [maxIdleUs, foldedUs] = [endUs * FOLD_PART, endUs * FOLDED_PART];
  let removedBefore = 0;
  let before = 0;
  for (let row = 0; row <= timeUs.length; row += 1) {
    const now = row < timeUs.length ? timeUs[row]! : endUs;
    if (now - before > maxIdleUs) {
      const removed = now - before - foldedUs;
      folds.push({ fromUs: before, toUs: now, at: before - removedBefore, removed });
      removedBefore += removed;
    }
    before = now;
  }
  return folds;
}

function computeFoldedPositions(timeUs: Float64Array, folds: readonly Fold[]): Float64Array {
  const positions = new Float64Array(timeUs.length);
  let next = 0;
  let removed = 0;
  for (let row = 0; row < timeUs.length; row += 1) {
    while (next < folds.length && timeUs[row]! >= folds[next]!.toUs)
      removed += folds[next++]!.removed;
    positions[row] = timeUs[row]! - removed;
  }
  return positions;
}

function foldTime(us: number, folds: readonly Fold[]): number {
  let removed = 0;
  for (const fold of folds) {
    if (us >= fold.toUs) removed += fold.removed;
    else if (us > fold.fromUs) {
      const part = (us - fold.fromUs) / (fold.toUs - fold.fromUs);
      return fold.at + part * (fold.toUs - fold.fromUs - fold.removed);
    }
  }
  return us - removed;
}

function unfoldTime(position: number, folds: readonly Fold[]): number {
  let removed = 0;
  for (const fold of folds) {
    const width = fold.toUs - fold.fromUs - fold.removed;
    if (position >= fold.at + width) removed += fold.removed;
    else if (position > fold.at)
      return fold.fromUs + ((position - fold.at) / width) * (fold.toUs - fold.fromUs);
  }
  return position + removed;
}
