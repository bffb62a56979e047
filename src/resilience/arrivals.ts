import type { RandomStream } from '../sim/engine/random.ts';
import { exponentialQuantiles, QUANTILE_CELLS } from '../sim/network/quantiles.ts';

/** From this time on so many arrive in a second, until the next step. */
export interface RateStep {
  readonly fromUs: number;
  readonly perSecond: number;
}

/** An open-loop load: requests arrive at these times even if earlier ones have not completed. */
export type ArrivalPlan =
  | {
      readonly kind: 'rate';
      /** In order of time. */
      readonly steps: readonly RateStep[];
      /** `random`: independent of each other, as from many users (Poisson). */
      readonly spacing: 'random' | 'even';
      /** So many arrive together; the rate counts each of them. */
      readonly burst: number;
    }
  /** As recorded, in order. */
  | { readonly kind: 'recorded'; readonly atUs: readonly number[] };

const SECOND_US = 1_000_000;

/** Generates the arrival times of requests. They depend only on the plan and the random stream. */
export class Arrivals {
  readonly #source: Recorded | Paced;

  constructor(plan: ArrivalPlan, stream: RandomStream) {
    this.#source = plan.kind === 'recorded' ? new Recorded(plan.atUs) : new Paced(plan, stream);
  }

  /** In virtual µs; Infinity: nobody comes any more. */
  nextUs(): number {
    return this.#source.nextUs();
  }
}

class Recorded {
  readonly #timesUs: readonly number[];
  #next = 0;

  constructor(timesUs: readonly number[]) {
    this.#timesUs = timesUs;
  }

  nextUs(): number {
    return this.#timesUs[this.#next++] ?? Infinity;
  }
}

class Paced {
  readonly #plan: Extract<ArrivalPlan, { kind: 'rate' }>;
  readonly #stream: RandomStream;
  #atUs = 0;
  #step = 0;
  /** Of the burst that arrives now. */
  #left = 0;

  constructor(plan: Extract<ArrivalPlan, { kind: 'rate' }>, stream: RandomStream) {
    this.#plan = plan;
    this.#stream = stream;
    this.#atUs = plan.steps[0]?.fromUs ?? Infinity;
  }

  nextUs(): number {
    if (this.#left === 0) {
      this.#advance();
      this.#left = this.#plan.burst;
    }
    this.#left -= 1;
    return Math.floor(this.#atUs);
  }

  /** Goes on until as many could have come, at the rates on the way, as the gap stands for. */
  #advance(): void {
    const { steps, spacing, burst } = this.#plan;
    const isEven = spacing === 'even';
    let gap = burst * (isEven ? 1 : exponentialQuantiles()[this.#stream.below(QUANTILE_CELLS)]!);
    for (;;) {
      const rate = (steps[this.#step]?.perSecond ?? 0) / SECOND_US;
      const endUs = steps[this.#step + 1]?.fromUs ?? Infinity;
      const arrivesUs = rate === 0 ? Infinity : this.#atUs + gap / rate;
      if (arrivesUs < endUs || endUs === Infinity) {
        this.#atUs = arrivesUs;
        return;
      }
      gap -= (endUs - this.#atUs) * rate;
      this.#atUs = endUs;
      this.#step += 1;
    }
  }
}
