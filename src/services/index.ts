// Everything that runs Node.js programs. It builds subjects for the core, which never imports it.

export { isServed as isSuccessfulRequest } from './activity/request-kinds.ts';
export { SERVICE_OPTION_KEYS } from './define/check-services.ts';
export { withTopology } from './lifecycle/clusters.ts';
export {
  expandCompose,
  type ComposeServiceOptions,
  type Expanded,
} from './define/expand-compose.ts';
export { compileServicesFile, relocateServices } from './define/service-file.ts';
export type { DeferredScans } from './lifecycle/deferred-scans.ts';
export { PackageCache } from './lifecycle/package-cache.ts';
export {
  simulate,
  simulateAsync,
  toSimulatedRun,
  type RunningNodes,
  type SimulateOptions,
} from './define/simulate.ts';
export { BASELINE_SEED, observeBaseline, setBaseline, type Baseline } from './auto/baseline.ts';
export { ServiceActivity } from './activity/service-activity.ts';
export { SERVICE_INVARIANTS, type MonitoredNodes } from './checks/service-monitor.ts';
export { listNotesForSum, quoteLog } from './activity/service-notes.ts';
export type {
  ClientResponse,
  EffectOptions,
  Invariant,
  InvariantCheck,
  InvariantContext,
  Invariants,
  StubRequest,
} from './spec/invariant-options.ts';
export { findInvariantRun } from './invariants/run-state.ts';
export { listExperiments } from './experiments/plan-experiments.ts';
export { registerServer } from './lifecycle/server-states.ts';
export { describeWorker } from './fault-tolerance/describe-worker.ts';
export { recordCallSites } from './fault-tolerance/observations.ts';
export type { CheckRead } from './invariants/run-state.ts';
export { isInForeignTransaction } from './fault-tolerance/leaked-transactions.ts';
export { getServerName } from './fault-tolerance/service-state.ts';
export { listWorkSources } from './fault-tolerance/work-sources.ts';
export { getPlan } from './planned-runs/plan.ts';
export {
  simulation,
  type SimulationDefinition,
  type SimulationModule,
} from './define/define-simulation.ts';
export {
  compileProgram,
  createDocument,
  listWarnings,
  parseSpec,
  SIMULATION_DEFAULTS,
  withProgramDefaults,
  type EntryPoint,
  type ParsedSpec,
} from './define/program-spec.ts';
export type {
  ReplayOptions,
  ServiceClient,
  ServiceOptions,
  SetupContext,
} from './spec/service-options.ts';
export type { LearnedPart } from './define/learned-parts.ts';
export { limitStartAttempts } from './lifecycle/start-up.ts';
export type { ServiceFile } from './spec/service-schema.ts';
export { createServerBuilder, createServiceNodes, type ServiceNodes } from './define/services.ts';
export { instantiateRules, RuleMonitor } from './checks/rule-monitor.ts';
export { waitForServices } from './lifecycle/service-runtime.ts';
export { createServicesSubject, type PlantedNodes } from './define/services-subject.ts';
export { followUpServices } from './define/service-checks.ts';
export { replayFile } from './lifecycle/replay.ts';
export type { Assumption } from './adapters/assumptions.ts';
export type { MessageReceiver, ReplicaContext } from './adapters/leaders.ts';
export type { ElectionServer } from './adapters/lock/election-server.ts';
export type { LockClient, LockHold } from './adapters/lock/lock-client.ts';
export type { AdminOperations } from './adapters/admin.ts';
export type { LogContext, LogServer } from './adapters/log/log-server.ts';
export type {
  AdapterContext,
  AdapterOptions,
  AdapterTransport,
  ContractName,
  Isolation,
  MaelstromOptions,
  MaelstromWorkload,
} from './adapters/options.ts';
export type { StoreOperations, StoreRequest } from './adapters/store/store-contract.ts';
export { CONTRACTS } from './adapters/catalogue.ts';
export type { OperationAttempt } from './adapters/store/operations.ts';
export type {
  Balances,
  BankContext,
  BankOperations,
  CoordinatorContext,
  Participants,
  TransactionCoordinator,
  Transfer,
  TransferBranch,
  TransferRequest,
} from './adapters/transactions/types.ts';
export {
  HISTORY_OPTION_KEYS,
  toStoredDefinition,
  type HistoryOptions,
} from './define/history-options.ts';
export { checkOptions } from './spec/program-options.ts';
export type { BrokenInvariant, SimulatedRun } from '../scenario/run/simulated-run.ts';
export { SERVICE_RECOVERS } from '../scenario/model/property-names.ts';
export type { RequestCounts } from '../scenario/run/request-counts.ts';
export { isSqlStatement } from '../sim/index.ts';
export { MAX_CLIENTS } from '../scenario/model/node-source.ts';
