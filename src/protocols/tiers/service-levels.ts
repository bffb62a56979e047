import { fact, markSummary, phrase, type Fact, type FactOrText } from '../../util/index.ts';
import {
  Degradation,
  RateLimiter,
  type DegradationLevel,
  type Reading,
} from '../../resilience/index.ts';
import type { NodeEnv, Task } from '../../sim/index.ts';
import type { LevelSettings } from './degradation-config.ts';

/** The levels in increasing severity. From `warning` on, a rise also raises an alarm. */
const LEVELS = ['normal', 'notice', 'warning', 'error', 'critical'] as const;
type Level = (typeof LEVELS)[number];

/** The trigger of a change of level. */
type Cause = 'success-rate' | 'thread-pool' | 'peak-load' | 'operator';

const isAbove = (level: Level, other: Level): boolean =>
  LEVELS.indexOf(level) > LEVELS.indexOf(other);

/** Warns only below a given success rate. */
class TolerantDegradation extends Degradation {
  readonly #warnBelowPercent: number;

  constructor(settings: LevelSettings, nowUs: () => number) {
    super(settings, nowUs);
    this.#warnBelowPercent = settings.warnBelow;
  }

  protected override levelOf(reading: Reading): DegradationLevel {
    const level = super.levelOf(reading);
    const isTolerated = level === 'warning' && reading.successPercent >= this.#warnBelowPercent;
    return isTolerated ? 'normal' : level;
  }
}

/**
 * The degradation level of one service: the higher of the measured level and the operator's. Emits
 * the marks `level` and `alarm`.
 */
export class ServiceLevels {
  level: Level = 'normal';
  readonly #env: NodeEnv;
  readonly #settings: LevelSettings;
  readonly #optional: readonly string[] | null;
  readonly #measured: Degradation;
  readonly #peak: RateLimiter | null;
  #manual: Level = 'normal';

  constructor(env: NodeEnv, settings: LevelSettings, optional: readonly string[] | null) {
    const nowUs = (): number => env.monotonicUs();
    this.#env = env;
    this.#settings = settings;
    this.#optional = optional;
    this.#measured = new TolerantDegradation(settings, nowUs);
    const limit = settings.peakRate;
    this.#peak =
      limit === 0
        ? null
        : new RateLimiter(
            { policy: 'sliding-window', limit, windowUs: 1_000_000, burst: 1 },
            nowUs,
          );
  }

  /** Plays the operator's part. A service that restarts keeps to the same schedule. */
  *operate({ level, atUs, forUs }: NonNullable<LevelSettings['manual']>): Task {
    const env = this.#env;
    const endUs = forUs === 0 ? Infinity : atUs + forUs;
    if (env.monotonicUs() >= endUs) return;
    yield* env.sleep(Math.max(0, atUs - env.monotonicUs()));
    this.#manual = level;
    this.#update('operator');
    if (endUs === Infinity) return;
    yield* env.sleep(Math.max(0, endUs - env.monotonicUs()));
    this.#manual = 'normal';
    this.#update('operator');
  }

  /** Counts a request toward the peak rate, whether or not it is then shed. */
  recordArrival(): void {
    if (this.#peak?.admit() === false) this.recordOverload('peak-load');
  }

  recordOverload(cause: 'thread-pool' | 'peak-load'): void {
    this.#measured.overrun();
    this.#update(cause);
  }

  recordResponse(succeeded: boolean): void {
    this.#measured.called(succeeded);
    this.#update('success-rate');
  }

  recordShed(): void {
    this.#measured.leftOut();
    this.#update('success-rate');
  }

  #getMeasuredLevel(): Level {
    const { level } = this.#measured;
    const mayNotice = level === 'normal' && this.#settings.warnBelow < 100;
    return mayNotice && this.#measured.successPercent() < 100 ? 'notice' : level;
  }

  #update(cause: Cause): void {
    const measured = this.#getMeasuredLevel();
    const before = this.level;
    const level = isAbove(this.#manual, measured) ? this.#manual : measured;
    if (level === before) return;
    this.level = level;
    const successPercent = Math.floor(10 * this.#measured.successPercent()) / 10;
    const reason = fact`${this.#describeCause(cause)}success rate ${successPercent}%`;
    const summary = fact`level ${phrase(level)} (${reason}): ${this.#describeAction()}`;
    this.#env.mark('level', markSummary({ to: level, cause, successPercent }, summary));
    if (isAbove(level, before) && isAbove(level, 'notice'))
      this.#env.mark(
        'alarm',
        markSummary({ level, cause, successPercent }, fact`${phrase(level)} alarm: ${reason}`),
      );
  }

  #describeCause(cause: Cause): FactOrText {
    switch (cause) {
      case 'success-rate':
        return '';
      case 'thread-pool':
        return fact`thread pool full, `;
      case 'peak-load':
        return fact`over ${this.#settings.peakRate} requests/s, `;
      case 'operator':
        return fact`${this.#manual === 'normal' ? fact`lifted` : fact`set`} by the operator, `;
    }
  }

  #describeAction(): Fact {
    if (isAbove(this.level, 'warning')) {
      const { essential } = this.#settings;
      return essential === null
        ? fact`sheds all requests`
        : fact`serves only ${essential.join(', ')}`;
    }
    return this.level === 'normal' || this.#optional === null
      ? fact`serves all requests`
      : fact`sheds ${this.#optional.join(', ')}`;
  }
}
