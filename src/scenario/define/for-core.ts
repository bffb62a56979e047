// The service code that campaigns, reports and commands may use, through `loadServices`.

export { SERVERS } from '../../services/servers/index.ts';
export { shorten } from '../../services/wire/index.ts';
export { findChoices } from '../adapters/choices.ts';
export { RuleMonitor } from './rule-monitor.ts';
export { compileServicesFile, relocateServices } from './service-file.ts';
export { ServiceActivity, listRestartedServices } from '../services/activity/service-activity.ts';
export { listNotesForSum } from '../services/activity/service-notes.ts';
export { hashBaseline, recordBaseline, setBaseline } from '../services/auto/baseline.ts';
export { adviseOnDeclaring } from '../services/checks/expected-failures.ts';
export {
  describeFailingRoutes,
  formatStatuses,
  listFailingRoutes,
  listUncalledRoutes,
  listUnsuccessful,
  mergeRoutes,
  serializeRoute,
} from '../services/checks/route-counts.ts';
export { countRoutes } from '../services/checks/routes.ts';
export { checkServiceCoverage } from '../services/checks/service-coverage.ts';
export { SERVICE_INVARIANTS } from '../services/checks/service-monitor.ts';
export { formatRequestCounts, summarizeServices } from '../services/checks/service-summary.ts';
export { listExperiments } from '../services/experiments/plan-experiments.ts';
export { findExperiment } from '../services/experiments/run-experiment.ts';
export { DeferredScans } from '../services/lifecycle/deferred-scans.ts';
export { PackageCache } from '../services/lifecycle/package-cache.ts';
export { runtime } from '../services/lifecycle/service-runtime.ts';
export { recordCallSites } from '../services/resilience/observations.ts';
export { attributeFiles } from '../services/systematic/changed-sites.ts';
export { findPlannedRun } from '../services/systematic/find-run.ts';
export { getPlan } from '../services/systematic/plan.ts';
export { createScenarioJsonSchema } from '../spec/json-schema.ts';
