import type { RandomStream } from '../engine/random.ts';
import { exponential, exponentialQuantiles, normalQuantiles, QUANTILE_CELLS } from './quantiles.ts';

/** A distribution of delays. All times are whole, non-negative microseconds. */
export type LatencyModel =
  | { readonly kind: 'constant'; readonly us: number }
  | { readonly kind: 'uniform'; readonly minUs: number; readonly maxUs: number }
  | { readonly kind: 'exponential'; readonly minUs: number; readonly meanUs: number }
  /** `sigmaPpm` is the standard deviation of the logarithm in millionths, so 500000 means 0.5. */
  | { readonly kind: 'lognormal'; readonly medianUs: number; readonly sigmaPpm: number }
  /**
   * A long-tailed mix that uses `slow` with probability `slowPpm` per million, and `fast`
   * otherwise.
   */
  | {
      readonly kind: 'bimodal';
      readonly fast: LatencyModel;
      readonly slow: LatencyModel;
      readonly slowPpm: number;
    };

/** Samples one latency in microseconds. */
export type LatencySampler = (stream: RandomStream) => number;

/**
 * Creates the sampler for a model. This may compute a quantile table, after which a sample costs
 * one or two draws.
 */
export function createLatencySampler(model: LatencyModel): LatencySampler {
  switch (model.kind) {
    case 'constant':
      return () => model.us;
    case 'uniform': {
      const span = model.maxUs - model.minUs + 1;
      return (stream) => model.minUs + stream.below(span);
    }
    case 'exponential': {
      const scaleUs = model.meanUs - model.minUs;
      const tableUs = exponentialQuantiles().map((quantile) =>
        Math.floor(model.minUs + quantile * scaleUs),
      );
      return (stream) => tableUs[stream.below(QUANTILE_CELLS)]!;
    }
    case 'lognormal': {
      const sigma = model.sigmaPpm / 1_000_000;
      const tableUs = normalQuantiles().map((quantile) =>
        Math.floor(model.medianUs * exponential(sigma * quantile)),
      );
      return (stream) => tableUs[stream.below(QUANTILE_CELLS)]!;
    }
    case 'bimodal': {
      const fast = createLatencySampler(model.fast);
      const slow = createLatencySampler(model.slow);
      return (stream) => (stream.chance(model.slowPpm) ? slow(stream) : fast(stream));
    }
  }
}
