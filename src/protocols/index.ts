// The kit that protocols are defined with. The protocols themselves are loaded by name.

export { configOption } from './kit/config/config-option.ts';
export { describeRow, type ConfigRow, type ConfigTable } from './kit/config/config-table.ts';
export { guessDuration } from './kit/config/duration-hint.ts';
export { DURATION_PATTERN, MAX_DURATION_US, UNIT_US } from './kit/config/durations.ts';
export {
  defineProtocol,
  fillDefaults,
  getProtocolOptions,
  type SmallProtocol,
} from './kit/define-protocol.ts';
export {} from './kit/definition/flat.ts';
export { applyOperation, keyName } from './kit/key-value.ts';
export {
  COMMIT_FIELD,
  LOG_FIELD,
  LOG_FIRST_FIELD,
  VALUE_FIELD_PREFIX,
  type LaneList,
  type LaneReader,
  type LaneState,
  type LaneTone,
  type LaneValue,
} from './kit/lane.ts';
export type {
  ArrivedWrite,
  HeldLockSpan,
  LockRelease,
  LockTimeline,
  QueueEntry,
} from './kit/lock-timeline.ts';
export { programData, toCompleteData, type PlainData } from './kit/program-data.ts';
export {
  acceptsName,
  ANY_NAME,
  ConfigError,
  getModel,
  getModelName,
  type BugDefinition,
  type BugSetup,
  type CampaignHints,
  type SmallRun,
  type UnevenTimer,
  type ClientContext,
  type ClientProgram,
  type CommitRule,
  type ConfigContext,
  type ConfigInput,
  type CoreRule,
  type CoverageGoal,
  type DelayBound,
  type EndedRun,
  type Figure,
  type FigureDefinition,
  type FigureSeries,
  type FinalWriteContext,
  type IdleState,
  type InvariantDefinition,
  type InvariantViolation,
  type ViolationEvidence,
  type MarkTexts,
  type MetricDefinition,
  type MonitorContext,
  type MessageObserver,
  type OpenOperation,
  type OperationProblem,
  type OperationRequest,
  type Outcome,
  type PlantedBug,
  type ProtocolBugs,
  type ProtocolChecks,
  type ProtocolConfig,
  type ProtocolDefinition,
  type ProtocolLiveness,
  type ProtocolMetrics,
  type ProtocolMonitor,
  type ProtocolNodes,
  type ProtocolOptions,
  type ProtocolReport,
  type ProtocolSearch,
  type ProtocolWorkload,
  type Recorder,
  type RecoveryContext,
  type ReportViolation,
  type RunPhase,
  type ServerContext,
  type ServerView,
  type SkippedCheck,
  type StateSpec,
  type TableSize,
  type Wait,
  type WitnessVerdict,
} from './kit/protocol.ts';
export { SERIES } from './kit/series-names.ts';
export { TimeSeries } from './kit/time-series.ts';
export { createViolation } from './kit/violations.ts';
export type { Grant, LockChecker } from './locks/common/index.ts';
export { AuditChecker } from './transactions/common/audit-checker.ts';
export { initialAmount } from './transactions/common/bank.ts';
export {
  aboutEntry,
  aboutLock,
  aboutTransaction,
  type ViolationMessage,
  type ViolationSubject,
} from './kit/violation-subject.ts';
export {
  ADAPTER_ASSUMPTIONS,
  describeUntested,
  listExcludedFaults,
  SCENARIO_ASSUMPTIONS,
  type Assumption,
} from './kit/assumptions.ts';
export { describeExemption, type Exemption, type Revision } from './kit/exemption.ts';
export type { HarmfulTiming, Risk } from './kit/definition/checks.ts';
export { validateFlat } from './kit/definition/validate.ts';
