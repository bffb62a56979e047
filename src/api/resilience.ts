/**
 * `splitbrain/resilience`: circuit breakers, rate limiters, caches and load balancers for simulated
 * nodes. Each class takes its clock and its random stream as arguments, so runs stay deterministic.
 */

export { Arrivals } from '../resilience/arrivals.ts';
export type { ArrivalPlan } from '../resilience/arrivals.ts';
export { BloomFilter } from '../resilience/bloom-filter.ts';
export type { BloomFilterOptions } from '../resilience/bloom-filter.ts';
export { Balancer } from '../resilience/balancer.ts';
export type { BalancerOptions, BalancerPolicy } from '../resilience/balancer.ts';
export { BREAKER_PRESETS } from '../resilience/breaker-presets.ts';
export { Cache } from '../resilience/cache.ts';
export type { CacheOptions, Eviction } from '../resilience/cache.ts';
export { HashRing } from '../resilience/hash-ring.ts';
export { Placement } from '../resilience/placement.ts';
export type { PlacementPolicy } from '../resilience/placement.ts';
export { Popularity } from '../resilience/popularity.ts';
export { nextDelivery, REDELIVERY_PRESETS } from '../resilience/redelivery.ts';
export type {
  NextDelivery,
  RedeliveryOptions,
  RedeliveryPreset,
} from '../resilience/redelivery.ts';
export { RateLimiter } from '../resilience/rate-limiter.ts';
export type { RateLimiterOptions, RatePolicy } from '../resilience/rate-limiter.ts';
export { CircuitBreaker } from '../resilience/circuit-breaker.ts';
export type { BreakerState, CircuitBreakerOptions, Permit } from '../resilience/circuit-breaker.ts';
export { Degradation, levelOf } from '../resilience/degradation.ts';
export type { DegradationLevel, DegradationOptions, Reading } from '../resilience/degradation.ts';
export { EJECTION_PRESETS } from '../resilience/outlier-ejection.ts';
export type { EjectionOptions } from '../resilience/outlier-ejection.ts';
export { RESILIENCE4J_RETRY, Retry } from '../resilience/retry.ts';
export type { RetryOptions } from '../resilience/retry.ts';
export { SlotQueue } from '../sim/capacity/slot-queue.ts';
export type { Admission, Discipline, SlotQueueOptions } from '../sim/capacity/slot-queue.ts';
