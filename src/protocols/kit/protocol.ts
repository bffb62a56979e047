// The types that a protocol is written against. `definition/options.ts` lists the groups, and each
// group has its own file there.
export type { BugDefinition, BugSetup, PlantedBug, ProtocolBugs } from './definition/bugs.ts';
export type {
  DelayBound,
  Risk,
  EndedRun,
  InvariantDefinition,
  InvariantViolation,
  ViolationEvidence,
  MissedBound,
  SkippedCheck,
  ProtocolChecks,
  WitnessVerdict,
} from './definition/checks.ts';
export { ConfigError } from './config/config-error.ts';
export type { ConfigContext, ConfigInput, ProtocolConfig } from './definition/config.ts';
export { getModelName, getModel } from './definition/flat.ts';
export type { ProtocolDefinition } from './definition/flat.ts';
export type {
  CommitRule,
  HealedRun,
  IdleState,
  TableSize,
  CoreRule,
  ProtocolLiveness,
  RecoveryContext,
  Wait,
} from './definition/liveness.ts';
export type {
  Figure,
  FigureDefinition,
  FigureSeries,
  MetricDefinition,
  MetricValues,
  ProtocolMetrics,
} from './definition/metrics.ts';
export type {
  InjectedFaults,
  MessageObserver,
  MonitorContext,
  ObservedRun,
  ProtocolMonitor,
  ReportViolation,
  RunPhase,
} from './definition/monitor.ts';
export { ANY_NAME, acceptsName } from './definition/nodes.ts';
export type {
  ClientContext,
  ClientProgram,
  ProtocolNodes,
  ServerContext,
} from './definition/nodes.ts';
export type { ProtocolOptions } from './definition/options.ts';
export type { MarkTexts, ProtocolReport, ServerView } from './definition/report.ts';
export type {
  CampaignHints,
  CoverageGoal,
  ProtocolSearch,
  SmallRun,
  UnevenTimer,
  StateSpec,
} from './definition/search.ts';
export type {
  FinalWriteContext,
  OpenOperation,
  OperationRequest,
  Outcome,
  ProtocolWorkload,
  Recorder,
  OperationProblem,
  ValueProblem,
} from './definition/workload.ts';
