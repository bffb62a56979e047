/** The default start date of a simulation: 2026-01-01, in milliseconds since 1970. */
export const EPOCH_MS = 1_767_225_600_000;

/** The rate of a clock without drift, in parts per million. */
const NOMINAL_PPM = 1_000_000;

/**
 * A piecewise linear clock in whole microseconds:
 * `reading = base + (now - since) * rate / 1,000,000`, where `now` is true virtual time.
 */
class LinearClock {
  #baseUs = 0;
  #sinceUs = 0;
  #ratePpm = NOMINAL_PPM;

  read(nowUs: number): number {
    const elapsedUs = nowUs - this.#sinceUs;
    if (this.#ratePpm === NOMINAL_PPM) return this.#baseUs + elapsedUs;
    return this.#baseUs + Math.floor((elapsedUs * this.#ratePpm) / NOMINAL_PPM);
  }

  /** Returns the true time at which the clock reaches `readingUs`, or Infinity if it is frozen. */
  findTrueTime(readingUs: number, nowUs: number): number {
    const missingUs = readingUs - this.read(nowUs);
    if (missingUs <= 0) return nowUs;
    if (this.#ratePpm === NOMINAL_PPM) return this.#sinceUs + (readingUs - this.#baseUs);
    if (this.#ratePpm === 0) return Infinity;
    const sinceBaseUs = Math.ceil(((readingUs - this.#baseUs) * NOMINAL_PPM) / this.#ratePpm);
    return Math.max(nowUs + 1, this.#sinceUs + sinceBaseUs);
  }

  setRate(ratePpm: number, nowUs: number): void {
    this.#baseUs = this.read(nowUs);
    this.#sinceUs = nowUs;
    this.#ratePpm = ratePpm;
  }

  jump(byUs: number): void {
    this.#baseUs += byUs;
  }
}

/**
 * The wall clock and the monotonic clock of a node. Drift and freezes affect both, because they
 * share an oscillator. A step, such as an NTP correction, affects only the wall clock.
 */
export class NodeClock {
  readonly #wall = new LinearClock();
  readonly #monotonic = new LinearClock();
  #driftPpm = 0;
  #frozen = false;
  /** Whether the clocks run at the true rate, with no drift and no freeze. */
  nominal = true;

  /**
   * @param wallOffsetUs The initial offset of the wall clock from true time. Negative means behind.
   */
  constructor(wallOffsetUs = 0) {
    this.#wall.jump(wallOffsetUs);
  }

  /** Returns the wall clock's reading at the true time `nowUs`. */
  wallUs(nowUs: number): number {
    return this.#wall.read(nowUs);
  }

  /** Returns the monotonic clock's reading at the true time `nowUs`. */
  monotonicUs(nowUs: number): number {
    return this.#monotonic.read(nowUs);
  }

  /**
   * Returns the true time at which the monotonic clock reaches `monotonicUs`, or Infinity if it is
   * frozen.
   */
  trueTimeOf(monotonicUs: number, nowUs: number): number {
    return this.#monotonic.findTrueTime(monotonicUs, nowUs);
  }

  /** Steps the wall clock forward, or backward if `byUs` is negative. */
  step(byUs: number): void {
    this.#wall.jump(byUs);
  }

  /**
   * Makes both clocks gain `driftPpm` microseconds per second. The range is -999,999 to 1,000,000.
   */
  setDrift(driftPpm: number, nowUs: number): void {
    if (!Number.isInteger(driftPpm) || driftPpm <= -NOMINAL_PPM || driftPpm > NOMINAL_PPM)
      throw new RangeError(
        `clock drift of ${driftPpm} ppm is invalid: expected an integer from -999999 to 1000000`,
      );
    this.#driftPpm = driftPpm;
    this.#apply(nowUs);
  }

  /** Stops or restarts both clocks. */
  setFrozen(frozen: boolean, nowUs: number): void {
    this.#frozen = frozen;
    this.#apply(nowUs);
  }

  #apply(nowUs: number): void {
    const ratePpm = this.#frozen ? 0 : NOMINAL_PPM + this.#driftPpm;
    this.#wall.setRate(ratePpm, nowUs);
    this.#monotonic.setRate(ratePpm, nowUs);
    this.nominal = ratePpm === NOMINAL_PPM;
  }
}
