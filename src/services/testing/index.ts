// `simTest` and the loading of user modules.

export { importFile } from './modules/import-file.ts';
export { listLoaderFlags } from './node-flags.ts';
export {
  campaignWith,
  formatRerunCommand,
  simTestWith,
  type CampaignTest,
  type CampaignTestOptions,
  type Happening,
  type NodeSource,
  type SimTest,
  type SimTestOptions,
  type SimWorld,
  type TestRunnerAdapter,
} from './runner-adapter.ts';
export type { ConnectionChoice, ConnectionRoute, FaultPlan } from './fault-plan.ts';
export type { AdapterTestOptions } from './adapter-test.ts';
