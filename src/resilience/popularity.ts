import { firstAtLeast } from '../util/lists.ts';
import type { RandomStream } from '../sim/engine/random.ts';
import { exponential, naturalLog } from '../sim/network/quantiles.ts';

const ALL = 2 ** 32;

/**
 * Draws keys from a Zipf distribution. The key of rank n is drawn 1 / n^skew times as often as the
 * first.
 */
export class Popularity {
  /** The cumulative distribution, scaled to 2^32. */
  readonly #upTo: Float64Array;

  constructor(things: number, skew: number) {
    const weights = Array.from({ length: things }, (_, at) =>
      exponential(-skew * naturalLog(at + 1)),
    );
    const sum = weights.reduce((all, weight) => all + weight, 0);
    let below = 0;
    this.#upTo = Float64Array.from(weights, (weight) => {
      below += weight;
      return Math.round((below / sum) * ALL);
    });
  }

  /** Returns the zero-based rank of a random key. */
  draw(stream: RandomStream): number {
    return firstAtLeast(this.#upTo, stream.below(ALL) + 1);
  }

  /** Returns the probability of the key with this zero-based rank. */
  shareOf(thing: number): number {
    return (this.#upTo[thing]! - (this.#upTo[thing - 1] ?? 0)) / ALL;
  }
}
