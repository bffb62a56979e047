export { ServiceRuns } from './service-runs.ts';
export { shrinkServices } from './shrink-services.ts';
