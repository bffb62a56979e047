import type { BalancerPolicy } from '../../../resilience/balancer.ts';
import type { BreakerPreset } from '../../../resilience/breaker-presets.ts';
import type { EJECTION_PRESETS } from '../../../resilience/outlier-ejection.ts';

/** The options of `gateway()`. */
export interface GatewayOptions {
  /** The service behind it, and its port: `http://api:3000`; with replicas each of them. */
  readonly to: string;
  /** Which replica gets the next request. Default: `round-robin`. */
  readonly balancer?: BalancerPolicy;
  /** Whether replicas that fail get none for a while, by the defaults of Envoy or nginx. Default: `none`. */
  readonly ejection?: keyof typeof EJECTION_PRESETS | 'none';
  /** A circuit breaker, as this library has it by default. Default: `none`. */
  readonly breaker?: BreakerPreset | 'none';
  /** How many requests it lets through in any second; others get 429. Default: any number. */
  readonly perSecond?: number;
  /** How many may be under way behind it; others get 503. Default: any number. */
  readonly maxConcurrency?: number;
  /** Alias of `maxConcurrency`. */
  readonly atATime?: number;
  /** How often a request that changes nothing is tried in all, 100 ms apart at first. Default: 1. */
  readonly attempts?: number;
  /** How long an answer is waited for. Default: 10,000. */
  readonly timeoutMs?: number;
  /** Default: 80. */
  readonly port?: number;
}

/** As the gateway's process is told. */
export type GatewaySettings = Required<Omit<GatewayOptions, 'to' | 'maxConcurrency'>> & {
  readonly to: readonly string[];
};
