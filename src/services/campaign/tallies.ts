// The counts that services and user-defined nodes add to those of a campaign.

import type { Tallies, Aspect } from '../../search/campaign/campaign-subject.ts';
import { getRules } from '../checks/rule-monitor.ts';
import { listNotesForSum } from '../activity/service-notes.ts';
import type { World } from '../../scenario/run/world.ts';
import type { PropertyResult } from '../../scenario/run/run-result.ts';
import { REQUESTS_RECOVER } from '../../scenario/model/resilience-checks.ts';
import { listRestartedServices, ServiceActivity } from '../activity/service-activity.ts';
import { COVERAGE } from '../../scenario/model/property-names.ts';
import { checkServiceCoverage } from '../checks/service-coverage.ts';
import { recordBranches } from './record-branches.ts';

export const NODE_TALLIES: Tallies = {
  listGoals: ({ monitor }) => (monitor === null ? [] : [...(getRules(monitor).goals ?? [])]),
};

export const SERVICE_TALLIES: Tallies = {
  ...NODE_TALLIES,
  listAspects,
  listNotes: listNotesForSum,
  stopsAtStartupFailure: true,
  recordBranches,
};

function listAspects(
  world: World,
  { name, notJudged }: PropertyResult,
  reasons: Aspect[1],
): Aspect[] | undefined {
  // The runs without a restart must not hide that nothing works after one.
  if (name === REQUESTS_RECOVER && notJudged === undefined)
    return listRestartedServices(ServiceActivity.find(world.simulation)!).map((service) => [
      `${name} after a restart of ${service}`,
      reasons,
    ]);
  if (name !== COVERAGE) return undefined;
  const checks = checkServiceCoverage(world) ?? [];
  const aspects = checks
    .filter((check) => check.name !== 'routes')
    .map(({ name: aspect, gap }): Aspect => [
      `${name}/${aspect}`,
      gap && [gap.reason, ...gap.advice],
    ]);
  // Each route is counted by itself, because another seed may succeed on it.
  const isForRoutes = checks.find(({ gap }) => gap !== null)?.name === 'routes';
  return isForRoutes ? aspects : [[name, reasons], ...aspects];
}
