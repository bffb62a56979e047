// Simulated processes. The code that runs them is loaded lazily, from processes.ts.

export { captureFrames, formatUserFile } from './call-site-tracker.ts';
export { ClockUse } from './clock-use.ts';
export { getDefaultEnv, type CommandPlan, type NodeStart } from './command/command-plan.ts';
export { getMachines, type Machines } from './machines.ts';
export { formatMapComment } from './modules/source-maps/source-map.ts';
export { isNode } from './modules/syntax/rewrite-body.ts';
export { DISK, findSourceFile, isInstalled } from './modules/typescript/source-files.ts';
export { isTypeScriptLoader } from './modules/typescript/loaders.ts';
export { Compilations } from './modules/typescript/compilations.ts';
export { Transpiler } from './modules/typescript/transpiler.ts';
export {
  getActivity,
  resetActivity,
  type NodeActivity,
  type OutboundConnection,
  type ProcessExitRecord,
  type StopRequest,
} from './node-activity.ts';
export {
  observeProcesses,
  type ObservedProcess,
  type ProcessObserver,
} from './process-observer.ts';
export type { ProcessPool } from './process-pool.ts';
export type { ProgramSource } from './process/process-sources.ts';
export { describeSelfTestFailure, runSelfTest, skipSelfTest } from './self-test/run-self-test.ts';
export {
  createFunctionProcess,
  type HttpAnswer,
  type HttpClient,
  type HttpRequestOptions,
} from './service-client.ts';
export type { ServiceProcess } from './service-process.ts';
export type { Connection as SqliteConnection } from './sqlite/engine/connection.ts';
export { RunDatabases, type CommitListener } from './sqlite/engine/run-databases.ts';
export { PortableStacks } from './portable-stacks.ts';
