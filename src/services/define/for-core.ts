// The service code that campaigns, reports and commands may use, through `loadServices`.

export { SERVERS } from '../../services/servers/index.ts';
export { shorten } from '../../services/wire/index.ts';
export { findChoices } from '../adapters/choices.ts';
export { RuleMonitor } from './rule-monitor.ts';
export { compileServicesFile, relocateServices } from './service-file.ts';
export { ServiceActivity, listRestartedServices } from '../activity/service-activity.ts';
export { listNotesForSum } from '../activity/service-notes.ts';
export { hashBaseline, recordBaseline, setBaseline } from '../auto/baseline.ts';
export { adviseOnDeclaring } from '../checks/expected-failures.ts';
export {
  describeFailingRoutes,
  formatStatuses,
  listFailingRoutes,
  listUncalledRoutes,
  listUnsuccessful,
  mergeRoutes,
  serializeRoute,
} from '../checks/route-counts.ts';
export { countRoutes } from '../checks/routes.ts';
export { checkServiceCoverage } from '../checks/service-coverage.ts';
export { SERVICE_INVARIANTS } from '../checks/service-monitor.ts';
export { formatRequestCounts, summarizeServices } from '../checks/service-summary.ts';
export { listExperiments } from '../experiments/plan-experiments.ts';
export { findExperiment } from '../experiments/run-experiment.ts';
export { DeferredScans } from '../lifecycle/deferred-scans.ts';
export { PackageCache } from '../lifecycle/package-cache.ts';
export { runtime } from '../lifecycle/service-runtime.ts';
export { recordCallSites } from '../fault-tolerance/observations.ts';
export { attributeFiles } from '../planned-runs/changed-sites.ts';
export { findPlannedRun } from '../planned-runs/find-run.ts';
export { getPlan } from '../planned-runs/plan.ts';
export { createScenarioJsonSchema } from '../spec/json-schema.ts';
