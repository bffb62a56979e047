// Learns how to call a project's API by running it in the simulator.

export { listTemplates, type ClientPlan, type Omission, type Step } from './client-plan.ts';
export { discoverClient, type Discovery } from './discover.ts';
export type { Blocker } from './blocker.ts';
export { describeCrash, explainFailure, isRefused, listEvidence } from './diagnose.ts';
export { MAX_OPERATIONS } from './explore.ts';
export { getResource, splitWords, toCamelCase } from './learn/names.ts';
export { OWN_ACCOUNT, SECOND } from './learn/links.ts';
export { toText, type Attempt, type Credentials } from './learn/sender.ts';
export {
  Fresh,
  getOperationName,
  Given,
  listReferences,
  mapLeaves,
  Prefixed,
  toHttp,
  toSkippedRoute,
  Variable,
  type Key,
  type Template,
} from './learn/template.ts';
export { describeServices } from './services/coverage.ts';
export type { OperationResult } from './operation-results.ts';
