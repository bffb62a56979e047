// Exports of `splitbrain` that are kept for programs written against earlier releases.
// The comment on a statement applies to each name in it: the build copies it to the declarations.

/** @deprecated Import it from `splitbrain/resilience`. */
export {
  Arrivals,
  BloomFilter,
  Balancer,
  BREAKER_PRESETS,
  Cache,
  HashRing,
  Placement,
  Popularity,
  nextDelivery,
  REDELIVERY_PRESETS,
  RateLimiter,
  CircuitBreaker,
  Degradation,
  levelOf,
  EJECTION_PRESETS,
  RESILIENCE4J_RETRY,
  Retry,
  SlotQueue,
} from './resilience.ts';
/** @deprecated Import it from `splitbrain/resilience`. */
export type {
  ArrivalPlan,
  BloomFilterOptions,
  BalancerOptions,
  BalancerPolicy,
  CacheOptions,
  Eviction,
  PlacementPolicy,
  NextDelivery,
  RedeliveryOptions,
  RedeliveryPreset,
  RateLimiterOptions,
  RatePolicy,
  BreakerState,
  CircuitBreakerOptions,
  Permit,
  DegradationLevel,
  DegradationOptions,
  Reading,
  EjectionOptions,
  RetryOptions,
  Admission,
  Discipline,
  SlotQueueOptions,
} from './resilience.ts';

/** @deprecated Use `simulate()`, which creates the engine and runs it. */
export { Simulation } from '../sim/engine/simulation.ts';
/** @deprecated Use `simulate()` and `SimulateOptions`. */
export type { SimulationOptions } from '../sim/engine/simulation.ts';
/** @deprecated Use the `network` option of `simulate()`. */
export { Network, type NetworkOptions } from '../sim/network/network.ts';
/** @deprecated Use the `disk` option of `simulate()`. */
export { DiskArray } from '../sim/storage/disk-array.ts';
/** @deprecated Use `env.random()` in a node. */
export { RandomStreams } from '../sim/engine/random.ts';
/** @deprecated Compare the `hash` of two runs, or use the `splitbrain diff` command. */
export { firstDivergence, type Divergence } from '../sim/engine/divergence.ts';

/** @deprecated Use `evaluate(result).outcome`. */
export { getOutcome as outcomeOf } from '../scenario/run/run-result.ts';
/** @deprecated Use `evaluate(result)`, which returns the verdicts without the engine's objects. */
export type { RunResult } from '../scenario/run/run-result.ts';

/** @deprecated Use `check()` on the finished history. */
export { IncrementalChecker } from '../checker/linearizability/stream/incremental-checker.ts';
/** @deprecated Use a name from `CONSISTENCIES`. */
export { findConsistency as consistencyNamed } from '../checker/consistency/lattice/consistency.ts';

/**
 * @deprecated Use `campaign()` from a test runner entry point, or the `splitbrain fuzz` command.
 */
export { runCampaign } from '../search/campaign/campaign.ts';
/** @deprecated Use `campaign()`, which shrinks a failure, or the `splitbrain shrink` command. */
export { shrink } from '../search/shrink/shrink.ts';
/** @deprecated Use the `splitbrain mutants` command. */
export { runMutationTests as runZoo } from '../search/mutants/mutation-testing.ts';

/** @deprecated Use `ProtocolOptions`, which groups the members by purpose. */
export type { SmallProtocol } from '../protocols/kit/define-protocol.ts';
/** @deprecated Annotate the whole group with `ProtocolChecks`. */
export type { SkippedCheck as NotJudged, WitnessVerdict } from '../protocols/kit/protocol.ts';
/** @deprecated Annotate the whole group with `ProtocolLiveness`. */
export type {
  CommitRule,
  CoreRule,
  RecoveryContext as Surroundings,
  Wait,
} from '../protocols/kit/protocol.ts';
/** @deprecated Annotate the whole group with `ProtocolMetrics`. */
export type { FigureDefinition } from '../protocols/kit/protocol.ts';
/** @deprecated Annotate the whole group with `ProtocolSearch`. */
export type { StateSpec as StateDoor } from '../protocols/kit/protocol.ts';
/** @deprecated Annotate the whole group with `ProtocolWorkload`. */
export type { OperationProblem as Unfit } from '../protocols/kit/protocol.ts';
/** @deprecated Use `MonitorContext['report']`. */
export type { ReportViolation } from '../protocols/kit/protocol.ts';
/** @deprecated It never existed at run time. Read the members of the `ProtocolDefinition`. */
export type {
  ANY_NAME as ANY_WORD,
  acceptsName as isWordOf,
  getModelName as modelNameOf,
  getModel as modelOf,
} from '../protocols/kit/protocol.ts';
