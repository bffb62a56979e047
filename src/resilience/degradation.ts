import { callWindow, type CallWindow } from './call-window.ts';

/**
 * How bad things are. `warning`: some requests fail, and what is not essential is left out. `error`: so many fail, or so many come, that
 * only the essential is done. `critical`: answers are wrong, and what to do is for people to say.
 */
const LEVELS = ['normal', 'warning', 'error', 'critical'] as const;
/**
 * How far a service is degraded. At `warning` it skips optional work, at `error` it does only
 * essential work, and at `critical` its results are wrong and an operator must act.
 */
export type DegradationLevel = (typeof LEVELS)[number];

/** The time window and the thresholds of a `Degradation`. */
export interface DegradationOptions {
  /** The time over which requests are counted. */
  readonly windowUs: number;
  /** With fewer requests in it nothing is said: one that fails of one is no outage. */
  readonly minCalls: number;
  /** How long things must be better before the level is lowered; else it goes up and down all the time. */
  readonly holdUs: number;
}

/** The success rate and the overload state of a service during one time window. */
export interface Reading {
  /** The share of requests that went well. */
  readonly successPercent: number;
  /** All threads or connections are taken and others wait, or more come than ever should. */
  readonly isOverrun: boolean;
}

/**
 * Returns the degradation level for a reading. It is `normal` at 100% success, `warning` from 90%,
 * and `error` below 90% or under overload.
 */
export function levelOf({ successPercent, isOverrun }: Reading): DegradationLevel {
  if (isOverrun || successPercent < 90) return 'error';
  return successPercent < 100 ? 'warning' : 'normal';
}

/** Tracks the outcomes of requests and reports how far a service should degrade. */
export class Degradation {
  level: DegradationLevel = 'normal';
  protected readonly options: DegradationOptions;
  readonly #nowUs: () => number;
  readonly #window: CallWindow;
  /** Since when things have been better than the level says. */
  #betterSinceUs = Infinity;
  #overrunUs = -Infinity;

  constructor(options: DegradationOptions, nowUs: () => number) {
    this.options = options;
    this.#nowUs = nowUs;
    this.#window = callWindow({ kind: 'time', us: options.windowUs, buckets: 10 });
  }

  /** A request has ended. What was left out on purpose is none: else the cure would look like health, or like illness. */
  called(wentWell: boolean): void {
    this.#window.add(this.#nowUs(), !wentWell, false);
    this.#look();
  }

  /** Somebody was turned away for want of room. */
  overrun(): void {
    this.#overrunUs = this.#nowUs();
    this.#look();
  }

  /** A request was left out. When nobody asks for anything else, the level falls all the same: else nobody would ever be served again. */
  leftOut(): void {
    this.#look();
  }

  /** People say so: wrong answers are seen by nobody else, and only they end it. */
  byHand(level: DegradationLevel): void {
    this.level = level;
    this.#betterSinceUs = Infinity;
  }

  protected levelOf(reading: Reading): DegradationLevel {
    return levelOf(reading);
  }

  /** With so few calls nothing can be said. */
  protected isTooFew(calls: number): boolean {
    return calls < this.options.minCalls;
  }

  protected isLower(betterForUs: number): boolean {
    return betterForUs >= this.options.holdUs;
  }

  #look(): void {
    if (this.level === 'critical') return;
    const nowUs = this.#nowUs();
    const { windowUs } = this.options;
    const isOverrun = nowUs - this.#overrunUs < windowUs;
    const { calls, failed } = this.#window.counts(nowUs);
    const successPercent = 100 - (100 * failed) / Math.max(1, calls);
    const level =
      this.isTooFew(calls) && !isOverrun
        ? this.#oneLower()
        : this.levelOf({ successPercent, isOverrun });
    const change = LEVELS.indexOf(level) - LEVELS.indexOf(this.level);
    if (change >= 0) this.#betterSinceUs = Infinity;
    else this.#betterSinceUs = Math.min(this.#betterSinceUs, nowUs);
    if (change > 0 || this.isLower(nowUs - this.#betterSinceUs)) this.byHand(level);
  }

  /** Where too little is known, a little more is tried. */
  #oneLower(): DegradationLevel {
    return LEVELS[Math.max(0, LEVELS.indexOf(this.level) - 1)]!;
  }
}
