import type { CircuitBreakerOptions } from './circuit-breaker.ts';

const SECOND_US = 1_000_000;

/** The default circuit breaker settings of well-known libraries. */
export const BREAKER_PRESETS = {
  /** resilience4j 2, CircuitBreakerConfig.java, `DEFAULT_*`. */
  resilience4j: {
    window: { kind: 'calls', calls: 100 },
    minCalls: 100,
    failurePercent: 50,
    above: false,
    slowUs: 60 * SECOND_US,
    slowPercent: 100,
    openUs: 60 * SECOND_US,
    probes: 10,
  },
  /** Hystrix 1.5, HystrixCommandProperties.java, `default_*`. */
  hystrix: {
    window: { kind: 'time', us: 10 * SECOND_US, buckets: 10 },
    minCalls: 20,
    failurePercent: 50,
    above: false,
    slowUs: Infinity,
    slowPercent: 100,
    openUs: 5 * SECOND_US,
    probes: 1,
  },
  /**
   * Sentinel 1.8, DegradeRule.java, by exception ratio. The ratio and the open time have no
   * defaults, so 0.5 and 10 s come from its demo.
   */
  sentinel: {
    window: { kind: 'time', us: SECOND_US, buckets: 1 },
    minCalls: 5,
    failurePercent: 50,
    above: true,
    slowUs: Infinity,
    slowPercent: 100,
    openUs: 10 * SECOND_US,
    probes: 1,
  },
  /** opossum 10, lib/circuit.js. One failure can open it, because `volumeThreshold` is 0. */
  opossum: {
    window: { kind: 'time', us: 10 * SECOND_US, buckets: 10 },
    minCalls: 0,
    failurePercent: 50,
    above: true,
    slowUs: Infinity,
    slowPercent: 100,
    openUs: 30 * SECOND_US,
    probes: 1,
  },
} as const satisfies Record<string, CircuitBreakerOptions>;

export type BreakerPreset = keyof typeof BREAKER_PRESETS;
