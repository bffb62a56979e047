import type { BalancerPolicy, BreakerPreset, EJECTION_PRESETS } from '../../../resilience/index.ts';

/** The options of `gateway()`. */
export interface GatewayOptions {
  /**
   * The upstream service and its port, such as `http://api:3000`. Requests are balanced over its
   * replicas.
   */
  readonly to: string;
  /** The policy that picks a replica for each request. Defaults to `round-robin`. */
  readonly balancer?: BalancerPolicy;
  /**
   * Outlier ejection: temporarily removes failing replicas, using the defaults of Envoy or nginx.
   * nginx counts only connection errors and timeouts. Defaults to `none`.
   */
  readonly ejection?: keyof typeof EJECTION_PRESETS | 'none';
  /** A circuit breaker with the default settings of the named library. Defaults to `none`. */
  readonly breaker?: BreakerPreset | 'none';
  /**
   * Maximum number of requests in any one-second window. Excess requests get 429. Unlimited by
   * default.
   */
  readonly perSecond?: number;
  /**
   * Maximum number of concurrent upstream requests. Excess requests get 503. Unlimited by default.
   */
  readonly maxConcurrency?: number;
  /**
   * Maximum number of attempts for a GET, HEAD or OPTIONS request, with exponential backoff from
   * 100 ms. Defaults to 1.
   */
  readonly attempts?: number;
  /** Timeout in ms for an upstream response. Defaults to 10,000. */
  readonly timeoutMs?: number;
  /** Port to listen on. Defaults to 80. */
  readonly port?: number;
}

/** The resolved options that are passed to the gateway's process. */
export type GatewaySettings = Required<Omit<GatewayOptions, 'to'>> & {
  readonly to: readonly string[];
};

/** Only safe methods are retried, because retrying any other could duplicate a side effect. */
export const RETRYABLE_METHODS: readonly string[] = ['GET', 'HEAD', 'OPTIONS'];
