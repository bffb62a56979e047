// The scenario spec, its compiler, one run and its checks.

export { createProperty } from './checks/check-result.ts';
export { checkNodes, evaluate } from './runner/evaluate.ts';
export { ASSERTION_SITE, describeLines, locateAssertion } from './checks/failed-assertion.ts';
export { UNTESTED_HISTORY } from './checks/history-checks.ts';
export { INFERRED_MODEL, UNCHECKED_HISTORY } from './checks/infer-model.ts';
export { checkLevels } from './checks/level-checks.ts';
export { countInvocations } from './checks/operation-counts.ts';
export {
  BUILT_IN_DESCRIPTIONS,
  BUILT_IN_PROPERTIES,
  COVERAGE,
  DECLARABLE_PROPERTIES,
  describeProperty,
  CHECKERS_AGREE,
  EXPECTATIONS_MET,
  FAULTS_TOOK_EFFECT,
  BUG_ACTS,
  FULLY_SIMULATED,
  LINEARIZABLE,
  LIVENESS,
  NO_EXCEPTIONS,
  resolvePropertyName,
  NO_HUNG_REQUESTS,
  SERVICE_RECOVERS,
  NO_DUPLICATE_SIDE_EFFECTS,
} from './model/property-names.ts';
export { BROKEN_ASSUMPTION } from './monitors/delay-monitor.ts';
export { LAST_ERROR } from './checks/liveness-verdict.ts';
export { SERVER_STATE } from './checks/server-states.ts';
export { RequirementMonitor } from './monitors/requirement-monitor.ts';
export { formatClusterTarget } from './compile/cluster-targets.ts';
export { compileScenario, compileSource, compileStoredDocument } from './compile/compile.ts';
export { listOwnNames, readCompletedDocument } from './compile/complete-document.ts';
export { CONVERGENCE, listCheckedLevels, SUITE_LEVELS } from './model/consistency-levels.ts';
export { hasProtocolFile, hasServices } from './compile/has-services.ts';
export { withDeadline, type Deadline, type Stall } from './runner/watchdog.ts';
export { omitUntolerated } from './compile/nemesis.ts';
export { listLinkProfiles } from './compile/links.ts';
export { compileLatency } from './compile/network.ts';
export { expandNames } from './compile/node-names.ts';
export {
  listNodeNames,
  type NodeBuilder,
  type NodeSource,
  MAX_CLIENTS,
} from './model/node-source.ts';
export {
  computeRecoveryBound,
  createRecoveryContext,
  estimateRoundTripUs,
} from './compile/recovery-bound.ts';
export { countKeys, mayHaveSpareKeys } from './compile/workload.ts';
export {
  isStore,
  isStoreModel,
  listMeasuredReads,
  listPartitionedRequests,
  type PartitionedRequest,
  type RequestSide,
} from './metrics/by-operation.ts';
export { formatMetric } from './spec/format-metric.ts';
export type { RequestOutcome } from './metrics/request.ts';
export type { Availability, ClientImpact } from './metrics/fault-impact.ts';
export { measureClientImpact } from './run/client-impact.ts';
export {
  assessData,
  findUntriedTiming,
  hasWrongBelief,
  type DataSafety,
} from './runner/data-safety.ts';
export { createStoreRun, withProperties } from './run/run-metrics.ts';
export { listServerMetrics } from './metrics/server-metrics.ts';
export { STORE_METRICS, type StoreMetricName } from './metrics/store-metric-table.ts';
export {
  addProtocol,
  getProtocolFile,
  isBasedOnBuiltIn,
  isBuiltIn,
  isSelfContained,
  markSelfContained,
  PROTOCOLS,
} from './model/registry.ts';
export { CLIENT_MOVED, STICKY_ADVICE } from './checks/client-moves.ts';
export { getClientName, listRecordingNodes, withClientNames } from './run/client-names.ts';
export { formatQuorumCore } from './run/healing.ts';
export type { RunOptions } from './run/run-options.ts';
export {
  getOutcome,
  getVerdictLabel,
  isFailure,
  STACK_FRAME,
  type FailurePlace,
  type PropertyResult,
  type PropertyVerdict,
  type RunOutcome,
  type RunResult,
} from './run/run-result.ts';
export {
  runInSteps,
  runScenario,
  runScenarioAsync,
  runToCompletion,
  type BlockingRunner,
} from './runner/run.ts';
export { UnsupportedFeatureError } from './run/unsupported-feature-error.ts';
export { OperationSource } from './run/workload.ts';
export { World } from './run/world.ts';
export { SUITE_TAG, type Scenario } from './model/scenario.ts';
export {
  type RouteCount,
  listUnsuccessful,
  serializeRoute,
  formatStatuses,
  listUncalledRoutes,
  mergeRoutes,
  listFailingRoutes,
  adviseOnDeclaring,
  describeFailingRoutes,
} from './run/route-counts.ts';
export {
  formatAcceptance,
  formatAcceptedDifferences,
  REQUESTS_ATOMIC,
  type Experiment,
  type ExperimentResult,
} from './model/experiment.ts';
export {
  EXPERIMENT_CHECK_STATEMENTS,
  EXPERIMENT_CHECKS,
  isExperimentCheck,
} from './model/experiment-checks.ts';
export { SetupError, SetupHookError } from './run/setup-error.ts';
export {
  adviseOnTurningOff,
  CHECK_NAMES,
  CHECK_STATEMENTS,
  isCheckName,
  listEnabledChecks,
  REQUESTS_RECOVER,
  listDormantChecks,
  listExperimentChecks,
  listRequiredExperimentChecks,
  withDefaultChecks,
  withExplicitChecks,
  WORKERS_RECOVER,
  WORKS_WITHOUT_FAULTS,
} from './model/resilience-checks.ts';
export {
  describeInjection,
  type PlannedRun,
  listMissedFaults,
  type Plan,
} from './model/planned-run.ts';
export {
  formatPlanRunName,
  formatSmallRunName,
  getBaseSeed,
  isExperiment,
  parseRunId,
  selectsSmallRun,
  type BaseRunId,
  type PlanRunId,
  type SmallRunId,
  PLAN_SEED,
} from './model/run-name.ts';
export { findNodeSourceLine } from './run/source-lines.ts';
export { Problems } from './spec/problems.ts';
export { readRequestWindow } from './spec/request-window.ts';
export {
  assertSynchronous,
  checkRules,
  type Rule,
  type Rules,
  type RunningSimulation,
} from './spec/rules.ts';
export type { ScenarioSource } from './spec/scenario-source.ts';
export { parseSchedule } from './compile/schedule-file.ts';
export { listKeysAt } from './spec/schema-keys.ts';
export type {
  FaultEntry,
  MomentEntry,
  ScenarioFile,
  StepEntry,
  TriggerEntry,
  WrittenScenario,
} from './spec/schema.ts';
export type { SimulationSpec } from './spec/simulation-spec.ts';
export { findStandardWord, SYNONYMS } from './spec/spelling/synonyms.ts';
export { prepareStoredChange } from './spec/stored-change.ts';
export {
  joinFaults,
  prepareChange,
  hasAnyFault,
  resolveDefaultProfile,
  takeFaultId,
  splitFaults,
} from './spec/split-faults.ts';
export type { WrittenSpec } from './spec/spec-schema.ts';
export {
  formatDuration,
  parseDurationUs,
  SIGNED_DURATION_PATTERN,
  writeDuration,
} from './spec/units.ts';
export { listProtocolRoles } from './compile/protocol-roles.ts';
export { toFaultEntry } from './compile/write-fault.ts';
export { formatValue } from './compile/write-values.ts';
export {
  omitSetupNodes,
  isFromSimulation,
  toRunSubject,
  type Protocols,
  type RunSubject,
  listLinkedNodes,
} from './model/subject.ts';
export { extendProtocol, type ProtocolExtension } from './extend/extend-protocol.ts';
export type {
  CommitRules,
  CoordinatedTransaction,
  EtcdRules,
  ProtocolRules,
  RedlockRules,
  ReplicationRules,
  SagaRules,
  TccRules,
  ThreePhaseRules,
  ZookeeperRules,
} from './extend/rules.ts';
export type { RaftMessage, RaftMessageFields, RaftRules } from './extend/raft-rules.ts';
export { listMetricDefinitions } from './metrics/metric-definitions.ts';
export type { NextStep } from './run/follow-up.ts';
export {
  ACCEPTANCE,
  DIFFERENCE,
  isReferenceTo,
  type ComparedValues,
  type InterruptedWrite,
  type ObservedCall,
  type RaceStep,
  type RaceSteps,
  type FailedAssertion,
} from './run/evidence.ts';
export { listUserFrames, RESTART_ADVICE } from './checks/exceptions.ts';
export { formatMarkWords } from './monitors/key-events.ts';
export {
  runSourceSchema,
  storedDocumentSchema,
  type RunOrigin,
  type RunSource,
} from './spec/origin-schema.ts';
export {
  describeSecretChange,
  fingerprintSecrets,
  listChangedSecrets,
} from './run/secret-changes.ts';
export { registerVariables, switchVariables, type HostVariables } from './run/host-variables.ts';
export {
  RESPONSES_METRIC,
  isUserInvariant,
  isSometimes,
  isFaultFreeOutage,
} from './run/service-results.ts';
export { findOriginalProtocol } from './model/changed-copy.ts';
export {
  describeEnvironmentChange,
  formatEnvironment,
  getRunEnvironment,
  type RunEnvironment,
} from './run/run-environment.ts';
export { explainMissedFault, listMandatoryFaults } from './checks/scheduled-faults.ts';
export type { BrokenInvariant, SimulatedRun } from './run/simulated-run.ts';
export { findStoryteller, summarizeServices, countRoutes } from './checks/service-checks.ts';
export { formatRequestCounts, type RequestCounts } from './run/request-counts.ts';
export type { Planner } from './model/planner.ts';
export type { FailureStory, SourceLine, StoryStep } from './run/failure-story.ts';
export { DETECTION_TIME } from './checks/check-run.ts';
export { confirmMissedBound } from './checks/bound-confirmation.ts';
export type { FollowUps } from './run/follow-up.ts';
export { USUAL_TIMEOUT_US } from './compile/system-times.ts';
export { fitFailover } from './compile/failover-times.ts';
export {
  assumesBound,
  describeWeakenings,
  listOmittedFaults,
  listWeakenings,
  MAY_FAIL,
} from './model/risks.ts';
export { ALLOWED_BY_SETTINGS } from './checks/risk-checks.ts';
export { SETTINGS_TRIED } from './model/property-names.ts';
export { hasNoSuccess } from './run/run-result.ts';
export { grantNeeds, isAcceptedBySuite, listNeeds } from './model/variant-risks.ts';
export { formatContractLimit } from './model/contract-limits.ts';
