/** splitbrain as a library: simulate your own nodes, run scenarios, judge histories from anywhere. */

import type { RunResult as FullRunResult } from '../scenario/run/run-result.ts';

// Simulating one's own nodes.
export { simulate, simulateAsync } from '../scenario/run/simulate.ts';
export type {
  BrokenInvariant,
  RunningNodes,
  SimulatedRun,
  SimulateOptions,
} from '../scenario/run/simulate.ts';
export type { NodeBuilder } from '../scenario/compile/node-source.ts';
export type { OpenOperation, Recorder } from '../protocols/kit/recorder.ts';
export { TORN_RECORD } from '../sim/engine/env.ts';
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
} from '../sim/engine/env.ts';
export { UnsupportedFeatureError } from '../scenario/run/unsupported-feature-error.ts';
export type { RunNote, UnsupportedFeature } from '../sim/engine/limits.ts';
export { AmbientAccessError } from '../sim/guard/guard.ts';
export { firstDivergence } from '../sim/engine/divergence.ts';
export type { Divergence } from '../sim/engine/divergence.ts';
export { RandomStream, RandomStreams } from '../sim/engine/random.ts';
export { Simulation } from '../sim/engine/simulation.ts';
export type { SimulationOptions } from '../sim/engine/simulation.ts';
export type { TraceLevel, TraceRow } from '../sim/engine/trace.ts';
export { Network } from '../sim/network/network.ts';
export type { NetworkOptions } from '../sim/network/network.ts';
export type { LinkProfile } from '../sim/network/link.ts';
export type { LatencyModel } from '../sim/network/latency.ts';
export type { Capacity, ServiceTime } from '../sim/capacity/capacity.ts';
export { DiskArray } from '../sim/storage/disk-array.ts';
export type { DiskOptions } from '../sim/storage/disk-array.ts';
export type {
  Fault,
  FaultAction,
  FaultReport,
  TargetSelector,
  Trigger,
} from '../sim/faults/fault.ts';

// What keeps systems under load alive: plain classes on a clock and a stream of chance, for one's own nodes.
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

// Scenarios.
export { compileScenario } from '../scenario/compile/compile.ts';
export { PROTOCOLS } from '../scenario/registry.ts';
export { runScenario } from '../scenario/run/run.ts';
export type { RunOptions } from '../scenario/run/run.ts';
export { outcomeOf } from '../scenario/run/run-result.ts';
export type { PropertyResult } from '../scenario/run/run-result.ts';
/**
 * All that a run leaves, with its world.
 * @deprecated The world's classes change from version to version: `judge(result)` has the verdicts as plain data.
 */
export type RunResult = FullRunResult;
export type { Scenario } from '../scenario/scenario.ts';
export { ScenarioError } from '../scenario/spec/scenario-error.ts';
export type * from '../protocols/kit/protocol.ts';
export { ConfigError } from '../protocols/kit/protocol.ts';
export { simulation } from '../scenario/spec/own-simulation.ts';
export type {
  OwnSimulation,
  PlantedNodes,
  Rule,
  Rules,
  RunningSimulation,
  SimulationDefinition,
} from '../scenario/spec/own-simulation.ts';
export type { Service, ServiceClient, ServiceOptions } from '../scenario/spec/services.ts';
export type { HttpAnswer, HttpClient } from '../services/runtime/service-client.ts';
export { defineProtocol } from '../protocols/kit/define-protocol.ts';
export type { SmallProtocol } from '../protocols/kit/define-protocol.ts';

// Verdicts, the same for scenarios, one's own nodes and histories from anywhere.
export { judge } from '../scenario/checks/judged.ts';
export type { Judged } from '../scenario/checks/judged.ts';
export { factText } from '../checker/verdict/fact.ts';
export type { Anomaly, Fact } from '../checker/verdict/fact.ts';

// Histories.
export { History } from '../history/history.ts';
export type { Operation } from '../history/history.ts';
export { HistoryBuilder } from '../history/history-builder.ts';
export { HistoryError } from '../history/history-error.ts';
export { parseHistory, readHistory } from '../history/formats/read-history.ts';
export { writeJsonl } from '../history/formats/write-jsonl.ts';
export { check } from '../checker/check.ts';
export type { CheckOptions } from '../checker/check-options.ts';
export type { Verdict } from '../checker/verdict/verdict.ts';
export { checkAll } from '../checker/consistency/lattice/check-all.ts';
export type { CheckAllOptions, LatticeReport } from '../checker/consistency/lattice/check-all.ts';
export { CONSISTENCIES, consistencyNamed } from '../checker/consistency/lattice/consistency.ts';
export type { Consistency } from '../checker/consistency/lattice/consistency.ts';
export type { ModelVerdict } from '../checker/consistency/lattice/model-verdict.ts';
export { IncrementalChecker } from '../checker/linearizability/stream/incremental-checker.ts';
export type { Model } from '../checker/models/model.ts';
export { MODELS } from '../checker/models/catalogue.ts';

// Many runs.
export { runCampaign } from '../search/campaign/campaign.ts';
export { shrink } from '../search/shrink/shrink.ts';
export { runZoo } from '../search/mutants/zoo.ts';

// Tests for runners other than vitest, which has `splitbrain/vitest`.
export { campaignWith, simTestWith } from '../testing/runner-adapter.ts';
export type {
  CampaignTestOptions,
  FaultPlan,
  Happening,
  NodeSource,
  RunnerFace,
  SimTestOptions,
  SimWorld,
} from '../testing/runner-adapter.ts';
