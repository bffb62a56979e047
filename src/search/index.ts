// Campaigns, shrinking, exhaustive search and mutation testing.

export { listCodeFiles, summarizeFingerprints } from './campaign/campaign-inputs.ts';
export { readTally } from './campaign/campaign-state.ts';
export {
  findKeptRun,
  runCampaign,
  type CampaignProgress,
  type CampaignResult,
} from './campaign/campaign.ts';
export type {
  ChangedFile,
  Changes,
  ChangeSelection,
  PlanSelection,
} from './campaign/changed-runs.ts';
export { compareCampaigns, type CampaignComparison } from './campaign/compare.ts';
export { listRoutes } from './campaign/coverage-tally.ts';
export type { Omission } from './documents/omission.ts';
export type { PropertyOutcome, ScenarioResult } from './campaign/scenario-results.ts';
export { countRuns } from './campaign/scenario-tally.ts';
export { listOwnMarks } from './campaign/mark-tally.ts';
export { listGoals } from './campaign/goal-tally.ts';
export { listExemptions } from './campaign/exemption-tally.ts';
export { isErrorHandler, listBranches, type Branch } from './campaign/branch-tally.ts';
export { isAccepted, isKnown, selectKnown, type KnownFailure } from './campaign/known-failure.ts';
export { listUnseenFailures, type UnseenFailure } from './campaign/unseen-failures.ts';
export type { LimitTally } from './campaign/limit-tally.ts';
export { CAMPAIGN_STATE, MUTANTS_STATE } from './campaign/state-kinds.ts';
export {
  findShrunkEntry,
  mergeShards,
  parseShardResult,
  type ShrunkEntry,
} from './campaign/merge.ts';
export type { FaultOutages } from './campaign/outage-tally.ts';
export { getPercentile, type MetricTally } from './campaign/metric-tally.ts';
export { listPlanCoverage, type PlanCoverage } from './campaign/plan-tally.ts';
export { listExperimentCoverage, type ExperimentCoverage } from './campaign/experiment-tally.ts';
export { hasExperimentPlan } from './strategies/experiments.ts';
export { getStrategy, resolveStrategy } from './strategies/catalogue.ts';
export { STRATEGIES, type StrategyName } from './strategies/strategy.ts';
export {
  SeedRunner,
  type RunReport,
  CI_VERIFICATION,
  DEFAULT_PLAN,
  generateDocument,
  type RunPlan,
  hasScenarioPerSeed,
} from './campaign/seed-runner.ts';
export {
  CampaignError,
  endlessSeeds,
  listedSeeds,
  parseSeedLines,
  parseSeeds,
  parseShard,
  type SeedList,
} from './campaign/seeds.ts';
export { hasViolation, listViolations, type Failure } from './campaign/signature.ts';
export { selectCampaignDefaults } from './campaign/default-faults.ts';
export { getStartupOptions } from './campaign/startup-failure.ts';
export {
  getIdentity,
  isSameFailure,
  toBucketKey,
  type StoredFailure,
  listBuckets,
  type Bucket,
} from './campaign/bucket.ts';
export {
  addReport,
  emptyTally,
  type Tally,
  type VerdictCounts,
  listNewFailures,
} from './campaign/tally.ts';
export {
  countMarks,
  evaluateCampaign,
  listMissedGoals,
  type CampaignEvaluation,
} from './campaign/verdict.ts';
export { parseExpectation, type Expectation, type Expected } from './corpus/entry.ts';
export type { SettingChange } from './corpus/settings.ts';
export type { CorpusVerdict, VerifyOptions } from './corpus/verify.ts';
export { withCurrentNames } from './corpus/current-names.ts';
export { withoutFixed } from './corpus/update.ts';
export { recordExpectation } from './corpus/record.ts';
export { toSnapshot, type Snapshot } from './documents/snapshot.ts';
export { listSettingDifferences, type SettingDifference } from './documents/differences.ts';
export {
  compileDocument,
  getRunSubject,
  parseUnchecked,
  readSubject,
  withDocument,
  type Protocols,
  type RecordedSubject,
  type ScenarioDocument,
  type Subject,
  findRunSubject,
  hasSmallRuns,
} from './documents/document.ts';
export { withExplicitExperiment, withExplicitFaults } from './documents/explicit.ts';
export { withPlannedFaults } from './documents/planned-faults.ts';
export {
  BUNDLED,
  compileNamePattern,
  describeMismatch,
  describeNotFound,
  listScenarioFiles,
  matchName,
  matchPartialName,
  type ScenarioEntry,
} from './documents/scenario-names.ts';
export { writeScenario, type ScenarioNotes } from './documents/write-scenario.ts';
export { listYamlFiles, PROJECT_SCENARIOS } from './documents/yaml-files.ts';
export { describeBounds, parseBounds } from './explore/bounds.ts';
export { buildCounterexample } from './explore/counterexample.ts';
export {
  explore,
  type ExploredViolation,
  type ExploreEnd,
  type ExploreProgress,
  type SearchOrder,
} from './explore/explore.ts';
export { createSmallWorld, type SmallWorld } from './explore/small-world.ts';
export { SEARCH_STRATEGIES, type SearchStrategy } from './mutants/bug-search.ts';
export {
  runMutationTests,
  type MutantResult,
  type MutationTestResult,
  type SearchSummary,
} from './mutants/mutation-testing.ts';
export { describeHeapExhaustion, isOutOfHeap } from './pool/heap-monitor.ts';
export { recordPath, recordWhileLoading } from './pool/imported-files.ts';
export {
  describeUnknownScenario,
  getUserModule,
  listUserModules,
  MODULE_ARGUMENT,
  registerUserModule,
  resolveScenarioName,
  ModuleError,
  type UserModule,
} from './pool/loaded-modules.ts';
export type { WorkerReply } from './pool/pool-worker.ts';
export {
  forwardPhases,
  receiveModules,
  replyToParent,
  startWorker,
  type PhaseMessage,
} from './pool/start-worker.ts';
export { BLOCKING_STEP, TaskPerformer, type Task } from './pool/tasks.ts';
export { likelihoodInSteps, type Likelihood, type LikelihoodPoint } from './shrink/likelihood.ts';
export type { FaultNecessity, Slack } from './shrink/necessity.ts';
export { proveCause, type CauseProof, type RerunLimits } from './shrink/prove-cause.ts';
export {
  findKeptExperiment,
  shrink,
  type ShrinkFindings,
  type ShrinkOptions,
  type ShrinkResult,
  type ShrunkRun,
} from './shrink/shrink.ts';
export { MAX_RUNS, type TrialLimits } from './shrink/trials.ts';
export { ScenarioSearch, type Searchable } from './keywords/search-scenarios.ts';
export { findFailure } from './campaign/default-search.ts';
export { listTimerLimits } from './documents/ordinary-timeouts.ts';
export { isSuite, withoutSuiteTag } from './documents/suite.ts';
export { listUnchecked } from './campaign/skip-tally.ts';
export {
  findClaim,
  listClaims,
  type Chapter,
  type Claim,
  type EventSelector,
} from './claims/claim.ts';
export { searchClaims } from './claims/search-claims.ts';
export {
  listIncompleteSearches,
  listSmallRunCoverage,
  type SmallRunCoverage,
} from './campaign/small-run-tally.ts';
export { formatIdentity, formatPlace } from './campaign/identity.ts';
export { withProtocolFile, findProtocolFile } from './documents/protocol-path.ts';
export { WorkerKilledError, type WorkerLike } from './pool/isolated-worker.ts';
export { describeMissedFaults } from './campaign/missed-fault-tally.ts';
export { listEntryFiles, listIncompleteEntries, type CorpusFile } from './corpus/files.ts';
export { createRuns, getTallies } from './campaign/campaign-subject.ts';
export { finishRun, type SearchRuns } from './campaign/search-runs.ts';
export { PROTOCOL_KINDS } from './strategies/swarm-faults.ts';
export { countScenario } from './campaign/scenario-tally.ts';
