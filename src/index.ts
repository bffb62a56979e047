/** splitbrain as a library: simulate your own nodes, run scenarios, judge histories from anywhere. */

import type { RunResult as FullRunResult } from './scenario/run-result.ts';

// Simulating one's own nodes.
export { simulate, simulateAsync } from './scenario/simulate.ts';
export type {
  BrokenInvariant,
  RunningNodes,
  SimulatedRun,
  SimulateOptions,
} from './scenario/simulate.ts';
export type { NodeBuilder } from './scenario/node-source.ts';
export type { OpenOperation, Recorder } from './protocols/recorder.ts';
export { TORN_RECORD } from './sim/engine/env.ts';
export type {
  CallResult,
  Disk,
  DiskError,
  Message,
  NodeEnv,
  NodeFactory,
  NodeId,
  NodeProgram,
  Task,
} from './sim/engine/env.ts';
export { UnsupportedFeatureError } from './scenario/unsupported-feature-error.ts';
export type { RunNote, UnsupportedFeature } from './sim/engine/limits.ts';
export { AmbientAccessError } from './sim/engine/guard.ts';
export { firstDivergence } from './sim/engine/divergence.ts';
export type { Divergence } from './sim/engine/divergence.ts';
export { RandomStream, RandomStreams } from './sim/engine/random.ts';
export { Simulation } from './sim/engine/simulation.ts';
export type { SimulationOptions } from './sim/engine/simulation.ts';
export type { TraceLevel, TraceRow } from './sim/engine/trace.ts';
export { Network } from './sim/network/network.ts';
export type { NetworkOptions } from './sim/network/network.ts';
export type { LinkProfile } from './sim/network/link.ts';
export type { LatencyModel } from './sim/network/latency.ts';
export type { Capacity, ServiceTime } from './sim/capacity/capacity.ts';
export { DiskArray } from './sim/storage/disk-array.ts';
export type { DiskOptions } from './sim/storage/disk-array.ts';
export type {
  Fault,
  FaultAction,
  FaultReport,
  TargetSelector,
  Trigger,
} from './sim/faults/fault.ts';

// What keeps systems under load alive: plain classes on a clock and a stream of chance, for one's own nodes.
export { Arrivals } from './load/arrivals.ts';
export type { ArrivalPlan } from './load/arrivals.ts';
export { BloomFilter } from './load/bloom-filter.ts';
export type { BloomFilterOptions } from './load/bloom-filter.ts';
export { Balancer } from './load/balancer.ts';
export type { BalancerOptions, BalancerPolicy } from './load/balancer.ts';
export { BREAKER_PRESETS } from './load/breaker-presets.ts';
export { Cache } from './load/cache.ts';
export type { CacheOptions, Eviction } from './load/cache.ts';
export { HashRing } from './load/hash-ring.ts';
export { Placement } from './load/placement.ts';
export type { PlacementPolicy } from './load/placement.ts';
export { Popularity } from './load/popularity.ts';
export { nextDelivery, REDELIVERY_PRESETS } from './load/redelivery.ts';
export type { NextDelivery, RedeliveryOptions, RedeliveryPreset } from './load/redelivery.ts';
export { RateLimiter } from './load/rate-limiter.ts';
export type { RateLimiterOptions, RatePolicy } from './load/rate-limiter.ts';
export { CircuitBreaker } from './load/circuit-breaker.ts';
export type { BreakerState, CircuitBreakerOptions, Permit } from './load/circuit-breaker.ts';
export { Degradation, levelOf } from './load/degradation.ts';
export type { DegradationLevel, DegradationOptions, Reading } from './load/degradation.ts';
export { EJECTION_PRESETS } from './load/outlier-ejection.ts';
export type { EjectionOptions } from './load/outlier-ejection.ts';
export { RESILIENCE4J_RETRY, Retry } from './load/retry.ts';
export type { RetryOptions } from './load/retry.ts';
export { SlotQueue } from './sim/capacity/slot-queue.ts';
export type { Admission, Discipline, SlotQueueOptions } from './sim/capacity/slot-queue.ts';

// Scenarios.
export { compileScenario } from './scenario/compile.ts';
export { PROTOCOLS } from './scenario/registry.ts';
export { runScenario } from './scenario/run.ts';
export type { RunOptions } from './scenario/run.ts';
export { outcomeOf } from './scenario/run-result.ts';
export type { PropertyResult } from './scenario/run-result.ts';
/**
 * All that a run leaves, with its world.
 * @deprecated The world's classes change from version to version: `judge(result)` has the verdicts as plain data.
 */
export type RunResult = FullRunResult;
export type { Scenario } from './scenario/scenario.ts';
export { ScenarioError } from './scenario/scenario-error.ts';
export type * from './protocols/protocol.ts';
export { ConfigError } from './protocols/protocol.ts';
export { simulation } from './scenario/own-simulation.ts';
export type {
  OwnSimulation,
  PlantedNodes,
  Rule,
  Rules,
  RunningSimulation,
  SimulationDefinition,
} from './scenario/own-simulation.ts';
export type { Service, ServiceClient, ServiceOptions } from './scenario/services.ts';
export type { HttpAnswer, HttpClient } from './process/service-client.ts';
export { defineProtocol } from './protocols/define-protocol.ts';
export type { SmallProtocol } from './protocols/define-protocol.ts';

// Verdicts, the same for scenarios, one's own nodes and histories from anywhere.
export { judge } from './scenario/judged.ts';
export type { Judged } from './scenario/judged.ts';
export { factText } from './verdict/fact.ts';
export type { Anomaly, Fact } from './verdict/fact.ts';

// Histories.
export { History } from './history/history.ts';
export type { Operation } from './history/history.ts';
export { HistoryBuilder } from './history/history-builder.ts';
export { HistoryError } from './history/history-error.ts';
export { parseHistory, readHistory } from './history/read-history.ts';
export { writeJsonl } from './history/write-jsonl.ts';
export { check } from './checker/check.ts';
export type { CheckOptions } from './checker/check-options.ts';
export type { Verdict } from './checker/verdict.ts';
export { checkAll } from './checker/lattice/check-all.ts';
export type { CheckAllOptions, LatticeReport } from './checker/lattice/check-all.ts';
export { CONSISTENCIES, consistencyNamed } from './checker/lattice/consistency.ts';
export type { Consistency } from './checker/lattice/consistency.ts';
export type { ModelVerdict } from './checker/lattice/model-verdict.ts';
export { IncrementalChecker } from './checker/stream/incremental-checker.ts';
export type { Model } from './checker/models/model.ts';
export { MODELS } from './checker/models/catalogue.ts';

// Many runs.
export { runCampaign } from './campaign/run/campaign.ts';
export { shrink } from './campaign/shrink/shrink.ts';
export { runZoo } from './campaign/zoo/zoo.ts';

// Tests for runners other than vitest, which has `splitbrain/vitest`.
export { campaignWith, simTestWith } from './testing.ts';
export type {
  CampaignTestOptions,
  FaultPlan,
  Happening,
  NodeSource,
  RunnerFace,
  SimTestOptions,
  SimWorld,
} from './testing.ts';
