// Everything that runs Node.js programs. It builds subjects for the core, which never imports it.

export { withTopology } from './lifecycle/clusters.ts';
export { type ComposeServiceOptions } from './define/expand-compose.ts';
export {
  compileServicesFile,
  copyServices,
  hideOverride,
  relocateServices,
} from './define/service-file.ts';
export { PackageCache } from './lifecycle/package-cache.ts';
export {
  simulate,
  simulateAsync,
  type RunningNodes,
  type SimulateOptions,
} from './define/simulate.ts';
export type {
  ClientResponse,
  EffectOptions,
  Invariant,
  InvariantCheck,
  InvariantContext,
  Invariants,
  StubRequest,
} from './spec/invariant-options.ts';
export { registerServer } from './lifecycle/server-states.ts';
export {
  simulation,
  type SimulationDefinition,
  type SimulationModule,
} from './define/define-simulation.ts';
export type {
  ReplayOptions,
  ServiceClient,
  ServiceOptions,
  SetupContext,
} from './spec/service-options.ts';
export type { LearnedPart } from './define/learned-parts.ts';
export { createServerBuilder } from './define/services.ts';
export { waitForServices } from './lifecycle/service-runtime.ts';
export { type PlantedNodes } from './define/services-subject.ts';
export type { Assumption } from '../protocols/index.ts';
export type { MessageReceiver, ReplicaContext } from './adapters/leaders.ts';
export type { ElectionServer } from './adapters/lock/election-server.ts';
export type { LockClient, LockHold } from './adapters/lock/lock-functions.ts';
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
